import { expect, test } from 'vitest'
import { check } from '#shared/plan/check/check.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { importDoc } from '../../harness/exporting.ts'

const BODY = '\nWe meet in the hall every so often.\n'

test.each([
  [`1. Introduction${BODY}2. Goals\nRaise £8,000 by June.\n4. Calendar\nJune:\n- Fair`, ['3. ']],
  [`1. Introduction${BODY}2. Goals\nRaise £8,000 by June.\n6. Calendar\nJune:\n- Fair`, ['3. ']],
  [`1. Introduction${BODY}2. Goals\nRaise £8,000 by June.\n2. Calendar\nJune:\n- Fair`, ['3. ']],
  [`1. Introduction${BODY}2. Events${BODY}4. Money${BODY}5. Thanks${BODY}`, ['3. ', '4. ']],
  [`## Introduction${BODY}## 2. Events${BODY}## 4. Money${BODY}`, ['3. ']],
])(
  'a heading out of sequence stays one of its level, and is offered the next number: %#',
  (text, offered) => {
    const { front, blocks } = blocksOfDoc(
      importDoc(`${text.startsWith('#') ? '# ' : ''}PTA plan 2027\n${text}`),
    )
    const findings = check(readPlan(front, blocks), front, blocks).filter(
      (one) => one.kind === 'number-differs',
    )
    expect(findings.map(({ drawn }) => drawn)).toEqual(offered)
    expect(findings.map(({ block }) => blocks.find(({ id }) => id === block)?.level)).toEqual(
      offered.map(() => 1),
    )
  },
)

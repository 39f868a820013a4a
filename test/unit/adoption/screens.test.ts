import { describe, expect, test } from 'vitest'
import * as Y from 'yjs'
import {
  eligibleOf,
  eventOfDraft,
  type MotionDraft,
} from '../../../client/features/adoption/submit/motionDraft.ts'
import { previewResult, tallyOfDraft } from '../../../client/features/adoption/tallyDraft.ts'
import { explainResult } from '../../../shared/adoption/explain.ts'
import { PRESETS } from '../../../shared/adoption/presets.ts'
import { redline } from '../../../shared/adoption/redline.ts'
import { evaluate } from '../../../shared/adoption/rule.ts'
import type { Block } from '../../../shared/plan/block.ts'
import { UserId } from '../../../shared/plan/ids.ts'
import type { Role } from '../../../shared/record/roles.ts'
import { renderPlan } from '../../../shared/render/render.ts'
import { blocksOfDoc } from '../../../shared/text/fromDoc.ts'
import { writeBlocks } from '../../../shared/text/toDoc.ts'
import { randomId } from '../../../server/store/secrets.ts'
import { SCHOOL_YEAR } from '../../fixtures/plans.ts'
import { importDoc } from '../../harness/exporting.ts'

const { rule } = PRESETS.committee
const date = '2026-01-08'

const people = (...roles: Role[]) =>
  roles.map((role) => ({ id: UserId.parse(randomId()), name: role, role, joinedAt: 1, listed: false }))

test('the explanation distinguishes "more than half" from "at least half"', () => {
  const count = { eligible: 10, present: 7, yes: 5, no: 1, abstain: 1, invalid: 0 }
  const [strict, lenient] = [PRESETS.congress.rule, PRESETS['congress-shanghai'].rule]
  expect(explainResult(strict, evaluate(strict, count), 'zh-Hans')).toEqual([
    '应到10人，实到7人。出席须不少于应到人数的2/3，即至少7人，已达到。',
    '同意5票，反对1票，弃权1票。同意须超过应到人数的1/2，即至少6票，未达到。',
  ])
  expect(explainResult(lenient, evaluate(lenient, count), 'en')[1]).toContain(
    'at least 1/2 of those eligible, so 5: met',
  )
})

describe('the form', () => {
  const draft: MotionDraft = {
    mode: 'held',
    meeting: '会议',
    rule,
    tellers: new Set(),
    opensAt: '',
    closesAt: '',
    tally: { date },
  }

  test('counts the writers, but does not suggest that a lone chair is the committee', () => {
    expect(eligibleOf(draft, people('chair', 'member', 'member', 'delegate'))).toBe(3)
    expect(eligibleOf(draft, people('chair', 'delegate', 'reader'))).toBeNaN()
  })

  test('records no roster when more people voted than have accounts', () => {
    expect(eventOfDraft({ ...draft, eligible: 9 }, people('chair', 'member'), '')).toMatchObject({
      roster: [],
      tally: { present: 9, yes: 9 },
    })
  })

  test('never counts the absent as yes', () => {
    expect(tallyOfDraft({ date, present: 4, abstain: 1 }, 7).yes).toBe(3)
  })

  test.each([{ yes: 4 }, { no: 6 }, { no: -1 }, { no: 0.5 }, { present: NaN }])(
    'gives no result for five voters and %o',
    (typed) => {
      expect(previewResult(rule, 5, tallyOfDraft({ date, ...typed }, 5))).toBeNull()
    },
  )

  test('splits names as people type them', () => {
    expect(tallyOfDraft({ date, observers: '张三 李四、王 芳，Ann Lee,' }, 5).observers).toEqual([
      '张三',
      '李四',
      '王 芳',
      'Ann Lee',
    ])
  })
})

describe('the redline', () => {
  const adopted = importDoc(SCHOOL_YEAR)
  const changesAfter = (words: string, edit: (block: Block) => Block[]) => {
    const { front, blocks } = blocksOfDoc(adopted)
    const amended = new Y.Doc()
    writeBlocks(
      amended,
      front,
      blocks.flatMap((block) => (block.text.includes(words) ? edit(block) : [block])),
    )
    return redline(renderPlan(adopted), renderPlan(amended)).filter(({ kind }) => kind !== 'same')
  }

  test('shows a deleted goal and the renumbering after it', () => {
    expect(changesAfter('12人次', () => [])).toMatchObject([
      { kind: 'removed' },
      { after: { text: '3、实现安全生产零事故。' } },
    ])
  })

  test('flags an item whose month changed although its words did not', () => {
    expect(
      changesAfter('走访慰问离退休教师', (block) => [{ ...block, months: [12], monthHeading: null }]),
    ).toContainEqual(
      expect.objectContaining({
        reshaped: true,
        after: expect.objectContaining({ text: '走访慰问离退休教师' }),
      }),
    )
  })
})

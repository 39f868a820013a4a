import { describe, expect, test } from 'vitest'
import * as Y from 'yjs'
import type { Block } from '#shared/plan/blocks/block.ts'
import { renderPlan } from '#shared/reading/paper/render.ts'
import { redline } from '#shared/record/adoption/redline.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { SCHOOL_YEAR } from '../../fixtures/plans.ts'
import { importDoc } from '../../harness/exporting.ts'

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

/** Edits of any range, which the writer's operations seldom make. */
import { array, assert, constantFrom, nat, property, tuple } from 'fast-check'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import type { Block } from '#shared/plan/blocks/block.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { applyStep, type Step } from '#shared/writing/change/change.ts'
import { applyToDoc } from '#shared/writing/doc/applyToDoc.ts'
import { testId } from '../../harness/ids.ts'
import { textOf } from '../../harness/operations.ts'

/** The offsets between whole characters. */
const gapsOf = (text: string): number[] =>
  Array.from({ length: text.length + 1 }, (_, at) => at).filter((at) => text.slice(0, at).isWellFormed())

test('edits across line breaks, formats and surrogate pairs reach a colleague as the blocks have them', async () => {
  const edits = array(tuple(nat(20), nat(20), constantFrom('', '春游', '𠮷田', '𠮶', '甲\n乙', '\n')), {
    maxLength: 4,
  })
  const { front } = textOf('# 2027年工会工作计划')
  const block: Block = {
    id: testId(),
    kind: 'paragraph',
    text: '组织春游\n𠮷田体检\n读书',
    marks: [{ name: 'bold', from: 1, to: 3 }],
  }
  await assert(
    property(edits, (ranges) => {
      const [doc, theirs] = [new Y.Doc(), new Y.Doc()]
      doc.on('update', (update: Uint8Array) => Y.applyUpdate(theirs, update))
      writeBlocks(doc, front, [block])
      const before = blocksOfDoc(doc)
      let blocks: readonly Block[] = before.blocks
      const steps = ranges.map(([a, b, text]): Step => {
        const gaps = gapsOf(blocks[0]?.text ?? '')
        const [from = 0, to = 0] = [a, b].map((at) => gaps[at % gaps.length] ?? 0).sort((x, y) => x - y)
        const step: Step = { type: 'edit', block: block.id, from, to, text }
        blocks = applyStep(blocks, step)
        return step
      })
      applyToDoc(doc, { steps, decisions: {} }, testId)
      expect(blocksOfDoc(theirs).blocks.map(({ text }) => text)).toEqual(blocks.map(({ text }) => text))
    }),
    { seed: 76, numRuns: 300 },
  )
})

/** 恢复这处 on real prose, whose words repeat. A line is a paragraph. */
import * as Y from 'yjs'
import { compareTexts } from '../../../client/features/history/compareTexts.ts'
import { blocksWithImages } from '#shared/text/blocksWithImages.ts'
import { applyChanges } from '#shared/text/merge/applying/change.ts'
import { at, textOf } from '#shared/text/merge/node.ts'
import { restoringChanges } from '#shared/text/merge/applying/restore.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { typed } from './prose.ts'
import { fork } from './replicas.ts'
import { Writer } from './words.ts'

/** Deletes a paragraph, changes the rest to `later`, and restores the paragraph. Null if that asks first. */
export function restoreDeleted(lines: string[], index: number, later: string[]): string[] | null {
  const base = typed(1, fork(1), lines)
  const doc = typed(3, typed(2, base, lines.toSpliced(index, 1)), later)
  const entries = compareTexts(blocksWithImages(base), blocksWithImages(doc), doc, Y.encodeStateVector(base))
  const own = entries.filter((entry) => entry.kind !== 'added' && entry.before.text === lines[index])
  const { body } = readTree(doc)
  const result = applyChanges(restoringChanges(readTree(base).body, body, own), body)
  return 'body' in result ? result.body.map(textOf) : null
}

/** Deletes a paragraph, adds one of `others` anywhere, and restores the first. */
export function restoreAfterAddition(
  seed: number,
  lines: string[],
  others: string[],
): 'restored' | 'asked' | 'wrong' {
  const writer = new Writer(seed)
  const [index, added] = [writer.between(0, lines.length - 1), writer.oneOf(others)]
  const later = lines.toSpliced(index, 1).toSpliced(writer.between(0, lines.length - 1), 0, added)
  const result = restoreDeleted(lines, index, later)
  if (result === null) return 'asked'
  const isWithout = (line: string, wanted: string[]): boolean =>
    result.filter((one) => one !== line).join('\n') === wanted.join('\n')
  return isWithout(added, lines) && isWithout(at(lines, index), later) ? 'restored' : 'wrong'
}

/**
 * A paragraph's number or dash is printed as text, so that a review or an import finds the paragraph unchanged. The goals
 * and items of its list are then printed in the same way, so that all of its lines look alike.
 */
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { listKey, listMarker } from '#shared/plan/numbering/paragraphNumbers.ts'
import type { RenderedBlock, TextBlock } from '#shared/reading/render/tree.ts'
import { runsText } from '#shared/reading/render/walk.ts'
import { addTo } from '#shared/text/merge/node.ts'
import { markerWidth } from './characters.ts'

/** In em: where a line's words start, and how far its marker hangs to the left of them. */
export type Hanging = { words: number; marker: number }

const textOf = ({ number, runs }: TextBlock): string => number + runsText(runs)

/** Equal for the lines of one list under a heading; '' for a line without a marker. */
function listOf(block: TextBlock): string {
  const marker = block.number || listMarker(textOf(block))
  const number = typedNumber(marker)
  return number ? String(listKey(number)) : marker.trim()
}

/** The indent of each line whose marker is printed as text. The words of 9. and 10. start at one place. */
export function typedLines(blocks: readonly RenderedBlock[]): Map<RenderedBlock, Hanging> {
  const lists = new Map<unknown, TextBlock[]>()
  let section = 0
  for (const block of blocks) {
    if (block.type === 'heading' || block.type === 'monthHeading') section++
    if (block.type !== 'paragraph' && block.type !== 'goal' && block.type !== 'monthlyItem') continue
    addTo(lists, listOf(block) ? `${section} ${listOf(block)}` : block, block)
  }
  const typed = [...lists.values()].filter((list) => list.some(({ number }) => number === ''))
  return new Map(
    typed.flatMap((list) => {
      const words = Math.max(...list.map((block) => markerWidth(textOf(block))))
      return list.map((block) => [block, { words, marker: markerWidth(textOf(block)) || words }] as const)
    }),
  )
}

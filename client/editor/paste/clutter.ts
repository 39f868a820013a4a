import type { Block } from '#shared/plan/blocks/block.ts'
import { clutterIn } from '#shared/reading/inputs/clutter.ts'

/**
 * The blocks read from clutter lines. If the same text is both clutter and content, and the blocks cannot be
 * matched to their lines, none of them counts.
 */
export function clutterOf(text: string, blocks: readonly Block[]): Block[] {
  const clutter = new Set(clutterIn(text))
  const lines = text.split('\n').map((line) => line.trim())
  const lineNumbers = Map.groupBy(lines.keys(), (line) => lines[line] ?? '')
  // With the title, which a web page often repeats above itself.
  const candidates = blocks.filter(
    ({ kind, level }) => kind === 'paragraph' || (kind === 'heading' && level === 0),
  )
  const found = new Set<Block>()
  for (const [content, sameText] of Map.groupBy(candidates, (block) => block.text.trim())) {
    const at = lineNumbers.get(content) ?? []
    const isAlwaysClutter = at.every((line) => clutter.has(line))
    if (at.length === 0 || (!isAlwaysClutter && at.length !== sameText.length)) continue
    for (const [index, block] of sameText.entries())
      if (isAlwaysClutter || clutter.has(at[index] ?? -1)) found.add(block)
  }
  return blocks.filter((block) => block.kind === 'paragraph' && found.has(block))
}

import type { Node } from '@tiptap/pm/model'
import { sharedEnd, sharedStart } from '#shared/text/sharedEnds.ts'

/** Characters compared on each side of a position. */
const CONTEXT = 32
/** A shorter match is taken for a coincidence. */
const MIN_MATCH = 3

type TextBlock = { id: unknown; text: string; start: number }

const keyOf = ({ id, text }: TextBlock): string => `${String(id)} ${text}`

function textBlocks(doc: Node): TextBlock[] {
  const blocks: TextBlock[] = []
  doc.descendants((node, position, parent) => {
    if (!node.isTextblock) return true
    const text = node.textBetween(0, node.content.size, undefined, '\n')
    blocks.push({ id: node.attrs['id'] ?? parent?.attrs['id'], text, start: position + 1 })
    return false
  })
  return blocks
}

/**
 * Maps positions between two versions of a document by block id and surrounding text. Yjs stores a split, join,
 * conversion or move as a deletion and an insertion, which relative positions cannot follow.
 */
export class PositionMap {
  private readonly before: TextBlock[]
  private readonly unchanged = new Map<TextBlock, TextBlock>()
  /** Blocks of the new version that are new or have other text. */
  private readonly changed: TextBlock[] = []

  constructor(before: Node, after: Node) {
    this.before = textBlocks(before)
    const byKey = Map.groupBy(this.before, keyOf)
    for (const block of textBlocks(after)) {
      const old = byKey.get(keyOf(block))?.shift()
      if (old === undefined) this.changed.push(block)
      else this.unchanged.set(old, block)
    }
  }

  /** The new position among the same words; null if they are gone. */
  find(position: number): number | null {
    return this.search(position, false)
  }

  /** The new position of the character that starts at `position`; null if it is gone. */
  findCharacter(position: number): number | null {
    const end = this.search(position + 1, true)
    return end === null ? null : end - 1
  }

  /** For a position whose words are gone: the edit in its block, or the end of the last surviving block before it. */
  nearest(position: number): number {
    for (const block of this.before.filter(({ start }) => start <= position).toReversed()) {
      const now = this.unchanged.get(block) ?? this.changed.find(({ id }) => id === block.id)
      if (now === undefined) continue
      const offset = position - block.start
      if (offset <= sharedStart(block.text, now.text)) return now.start + offset
      return now.start + now.text.length - sharedEnd(block.text.slice(offset), now.text)
    }
    return 0
  }

  private search(position: number, needsLeft: boolean): number | null {
    const block = this.before.findLast(({ start }) => start <= position)
    if (block === undefined || position > block.start + block.text.length) return null
    const offset = position - block.start
    const same = this.unchanged.get(block)
    if (same !== undefined) return same.start + offset
    const left = block.text.slice(Math.max(0, offset - CONTEXT), offset)
    const right = block.text.slice(offset, offset + CONTEXT)
    // Without breaks, so that the context still matches across a split.
    const flat = this.changed.map(({ text }) => text).join('')
    const needed = Math.max(1, Math.min(MIN_MATCH, block.text.length))
    let best: { position: number; score: number } | null = null
    let base = 0
    for (const { id, text, start } of this.changed) {
      for (let index = 0; index <= text.length; index++) {
        const at = base + index
        const onLeft = sharedEnd(flat.slice(Math.max(0, at - left.length), at), left)
        const matched = onLeft + sharedStart(flat.slice(at, at + right.length), right)
        if (matched < needed || (needsLeft && (onLeft === 0 || index === 0))) continue
        // Ties go to the side of a break that has the adjacent character, then to the same block.
        const isAdjacent = onLeft > 0 ? index > 0 : index < text.length
        const score = matched * 4 + (isAdjacent ? 2 : 0) + (id === block.id ? 1 : 0)
        if (best === null || score > best.score) best = { position: start + index, score }
      }
      base += text.length
    }
    return best?.position ?? null
  }
}

import type { Editor } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import type { ProofPlace } from '#shared/reading/proofreading/finding.ts'
import { namesItsText } from '#shared/text/passages.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import { inlineText, replaceText } from './replaceText.ts'

export type LineAtOffset = { start: number; text: string }

/** Each block's lines with their positions. A cell or list item may have several. */
export function linesByBlock(root: Node): Map<unknown, LineAtOffset[]> {
  const lines = new Map<unknown, LineAtOffset[]>()
  const visit = (node: Node, position: number, holder: unknown): void => {
    const id: unknown = namesItsText(node.type.name) ? node.attrs['id'] : holder
    if (!node.isTextblock) return node.forEach((child, offset) => visit(child, position + 1 + offset, id))
    const key: unknown = id ?? node.attrs['id']
    lines.set(key, [...(lines.get(key) ?? []), { start: position + 1, text: inlineText(node) }])
  }
  visit(root, -1, null)
  return lines
}

/** Where a place is now; null if its words have changed. */
export function rangeIn(
  lines: readonly LineAtOffset[],
  { start, text }: ProofPlace,
): { from: number; to: number } | null {
  let offset = start
  for (const line of lines.filter((one) => one.text !== '')) {
    if (offset <= line.text.length)
      return line.text.startsWith(text, offset)
        ? { from: line.start + offset, to: line.start + offset + text.length }
        : null
    offset -= line.text.length + 1
  }
  return null
}

/** Writes the places' replacements, except where the words were edited meanwhile. Call it inside `asOneUndo`. */
export function fixPlaces(editor: Editor, places: readonly ProofPlace[]): void {
  const lines = linesByBlock(editor.state.doc)
  const edits = places.flatMap((place): TextEdit[] => {
    const { text, replacement = text } = place
    const range = rangeIn(lines.get(place.block) ?? [], place)
    return range === null || replacement === text ? [] : [{ ...range, text: replacement }]
  })
  replaceText(
    editor,
    edits.toSorted((a, b) => a.from - b.from),
  )
}

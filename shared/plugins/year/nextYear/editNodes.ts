import { BlockId } from '#shared/plan/ids.ts'
import { holdsWords, namesItsText } from '#shared/text/passages.ts'
import type { NodeJson } from '#shared/text/toNodes.ts'

export type NodeTextEdit = { start: number; end: number; text: string }
/** A text block, with the id of its cell or list item if it is in one. */
export type ParagraphNode = { node: NodeJson; block: BlockId | undefined }

export const nodeJsonText = ({ content = [] }: NodeJson): string =>
  content.map(({ text }) => text ?? '\n').join('')

export const paragraphNodes = (nodes: readonly NodeJson[], holder?: BlockId): ParagraphNode[] =>
  nodes.flatMap((node) => {
    const id = BlockId.safeParse(node.attrs?.['id']).data
    if (holdsWords(node.type)) return { node, block: holder ?? id }
    return paragraphNodes(node.content ?? [], namesItsText(node.type) ? id : holder)
  })

/** Edits are in order and do not overlap. `text` is the part of the edited text that begins at `offset`. */
export const editedText = (text: string, edits: readonly NodeTextEdit[], offset = 0): string =>
  edits.reduceRight((result, edit) => {
    const [start, end] = [edit.start - offset, edit.end - offset]
    if (end <= 0 || start >= text.length) return result
    return (start < 0 ? '' : result.slice(0, start) + edit.text) + result.slice(end)
  }, text)

/** In place. New text takes the formatting of the first character that it replaces. */
export function editNode(node: NodeJson, edits: readonly NodeTextEdit[]): void {
  let offset = 0
  node.content = (node.content ?? []).flatMap((run) => {
    const text = run.text && editedText(run.text, edits, offset)
    offset += run.text?.length ?? 1
    if (text === undefined) return run
    return text === '' ? [] : { ...run, text }
  })
}

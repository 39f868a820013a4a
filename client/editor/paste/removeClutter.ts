import type { Editor } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import type { Transaction } from '@tiptap/pm/state'
import type { ProofPlace } from '#shared/reading/proofreading/finding.ts'
import { monthHeadingOf } from '#shared/reading/reader/values.ts'
import { NODES } from '#shared/text/schema.ts'
import { inlineText } from '../commands/replaceText.ts'
import { asOneUndo } from '../yjs/undo.ts'

/** A top-level node, at its position before any change. `isClutter` if all of it is to go. */
type TopBlock = { node: Node; position: number; isClutter: boolean }

const isTitle = (node: Node): boolean => node.attrs['level'] === 0

function deleteBlock(tr: Transaction, { node, position }: TopBlock): void {
  tr.delete(tr.mapping.map(position), tr.mapping.map(position + node.nodeSize))
}

/** Where a web page's title was taken for the plan's, the plan's own is the next line that stays. */
function linesBelowRemovedTitles(blocks: readonly TopBlock[]): TopBlock[] {
  const isKeptLine = ({ node, isClutter }: TopBlock): boolean => !isClutter && node.textContent.trim() !== ''
  return blocks.flatMap(({ node, isClutter }, index) =>
    isClutter && isTitle(node) ? (blocks.slice(index).find(isKeptLine) ?? []) : [],
  )
}

function makeTitle(tr: Transaction, { node, position }: TopBlock): void {
  if (node.type.name !== NODES.paragraph && node.attrs['number'] !== '') return
  const heading = node.type.schema.nodes[NODES.heading]
  tr.setNodeMarkup(tr.mapping.map(position), heading, { ...node.attrs, level: 0, number: null })
}

/** Removes a site's name from the end of a title. Returns whether it was there. */
function trimTitle(tr: Transaction, { node, position }: TopBlock, ending: string | undefined): boolean {
  if (!ending || !node.isTextblock || !isTitle(node) || !node.textContent.endsWith(ending)) return false
  const end = tr.mapping.map(position + node.nodeSize - 1)
  tr.delete(end - ending.length, end)
  return true
}

/** Removes the entries of a menu that was pasted as a list. Returns how many. */
function deleteListItems(tr: Transaction, list: TopBlock, isClutter: (node: Node) => boolean): number {
  let count = 0
  list.node.descendants((item, offset) => {
    if (item.type.name !== NODES.listItem || !isClutter(item)) return true
    const from = list.position + 1 + offset
    tr.deleteRange(tr.mapping.map(from), tr.mapping.map(from + item.nodeSize))
    count += 1
    return false
  })
  return count
}

/** Whether a paragraph is the month heading that an item lacks. */
function isMonthHeadingOf(paragraph: Node, item: Node): boolean {
  if (paragraph.type.name !== NODES.paragraph || item.type.name !== NODES.monthlyItem) return false
  const heading = monthHeadingOf(paragraph.textContent)
  return (
    heading?.length === paragraph.textContent.length &&
    item.attrs['monthHeading'] === '' &&
    item.attrs['months'] === heading.months.join()
  )
}

/** Gives an item back the month heading that clutter had separated from it. */
function rejoinMonthHeading(tr: Transaction, heading: TopBlock, item: TopBlock): void {
  deleteBlock(tr, heading)
  const position = tr.mapping.map(item.position)
  tr.setNodeAttribute(position, 'monthHeading', `${heading.node.textContent}\n`)
  tr.setNodeAttribute(position, 'lead', heading.node.attrs['lead'])
}

/** Removes the places that are still unedited, in one undo step: whole blocks, or a title's end. Returns how many. */
export function removeClutter(
  editor: Editor,
  clutter: readonly Pick<ProofPlace, 'block' | 'text'>[],
): number {
  const { doc, tr } = editor.state
  const textById = new Map(clutter.map(({ block, text }) => [block as string, text]))
  const clutterIn = (node: Node): string | undefined => textById.get(node.attrs['id'] as string)
  const isClutter = (node: Node): boolean =>
    clutterIn(node) === (node.isTextblock ? inlineText(node) : node.textContent)
  const blocks: TopBlock[] = []
  doc.forEach((node, position) => blocks.push({ node, position, isClutter: isClutter(node) }))
  const newTitles = linesBelowRemovedTitles(blocks)

  let count = 0
  for (const [index, block] of blocks.entries()) {
    if (block.isClutter) {
      deleteBlock(tr, block)
      count += 1
      continue
    }
    if (newTitles.includes(block)) makeTitle(tr, block)
    if (trimTitle(tr, block, clutterIn(block.node))) count += 1
    count += deleteListItems(tr, block, isClutter)
    const followsClutter = blocks[index - 1]?.isClutter
    const above = followsClutter ? blocks.slice(0, index).findLast((one) => !one.isClutter) : undefined
    if (above && isMonthHeadingOf(above.node, block.node)) rejoinMonthHeading(tr, above, block)
  }
  if (count > 0) asOneUndo(editor, () => editor.view.dispatch(tr))
  return count
}

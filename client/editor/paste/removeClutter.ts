import type { Editor } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import type { Place } from '#shared/reading/proofreading/finding.ts'
import { monthHeadingOf } from '#shared/reading/reader/phrases/dates.ts'
import { NODES } from '#shared/text/schema.ts'
import { inlineText } from '../commands/replaceText.ts'
import { asOneUndo } from '../yjs/undo.ts'

/** Whether `before` is the month heading of `next`, separated from it only by clutter. */
function isDetachedMonthHeading(before: Node | null, next: Node | null): boolean {
  if (before?.type.name !== NODES.paragraph || next?.type.name !== NODES.monthlyItem) return false
  const content = before.textContent
  const heading = monthHeadingOf(content)
  return (
    heading?.length === content.length &&
    next.attrs['monthHeading'] === '' &&
    next.attrs['months'] === heading.months.join()
  )
}

/** Removes the places that are still unedited, in one undo step: whole blocks, or a title's end. Returns how many. */
export function removeClutter(editor: Editor, clutter: readonly Pick<Place, 'block' | 'text'>[]): number {
  const textById = new Map(clutter.map(({ block, text }) => [block as string, text]))
  const { doc, tr } = editor.state
  const clutterOfNode = (node: Node): string | undefined => textById.get(node.attrs['id'] as string)
  const shouldRemove = (node: Node): boolean =>
    node.isTextblock ? clutterOfNode(node) === inlineText(node) : clutterOfNode(node) === node.textContent
  let count = 0
  let previous: Node | null = null
  let previousPosition = 0
  let followsClutter = false
  let lostTitle = false
  doc.forEach((node, position) => {
    if (shouldRemove(node)) {
      count += 1
      followsClutter = true
      lostTitle ||= node.attrs['level'] === 0
      tr.delete(tr.mapping.map(position), tr.mapping.map(position + node.nodeSize))
      return
    }
    // The page's title was taken for the plan's, which follows it.
    if (lostTitle && node.textContent.trim() !== '') {
      lostTitle = false
      if (node.type.name === NODES.paragraph || node.attrs['number'] === '')
        tr.setNodeMarkup(tr.mapping.map(position), editor.schema.nodes[NODES.heading], {
          ...node.attrs,
          level: 0,
          number: null,
        })
    }
    const ending = node.isTextblock ? clutterOfNode(node) : undefined
    if (ending && node.attrs['level'] === 0 && node.textContent.endsWith(ending)) {
      const end = tr.mapping.map(position + node.nodeSize - 1)
      count += 1
      tr.delete(end - ending.length, end)
    }
    // A menu that was pasted as a list.
    node.descendants((item, offset) => {
      if (item.type.name !== NODES.listItem || !shouldRemove(item)) return true
      const from = position + 1 + offset
      count += 1
      tr.deleteRange(tr.mapping.map(from), tr.mapping.map(from + item.nodeSize))
      return false
    })
    if (followsClutter && previous !== null && isDetachedMonthHeading(previous, node)) {
      tr.delete(tr.mapping.map(previousPosition), tr.mapping.map(previousPosition + previous.nodeSize))
      const at = tr.mapping.map(position)
      tr.setNodeAttribute(at, 'monthHeading', `${previous.textContent}\n`)
      tr.setNodeAttribute(at, 'lead', previous.attrs['lead'])
    }
    previous = node
    previousPosition = position
    followsClutter = false
  })
  if (count > 0) asOneUndo(editor, () => editor.view.dispatch(tr))
  return count
}

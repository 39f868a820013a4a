/** Lines whose own words open a month or a section. The text decides that, so it does not matter when they were typed. */
import type { Editor } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import type { Transaction } from '@tiptap/pm/state'
import type { BlockId } from '#shared/plan/ids.ts'
import { decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { areWordsRight, type QuotedPart, wordsDecision } from '#shared/plan/decisions/parts.ts'
import { writeDecisions } from '#shared/text/decisions.ts'
import { monthsAlone, openingOf } from '#shared/reading/typing/opening.ts'
import { NODES } from '#shared/text/schema.ts'
import { labelledTextOf } from '../readings/typedPlan.ts'
import { bindingOf } from '../yjs/binding.ts'
import { isItem, isParagraph, textMarker } from '../commands/listLines.ts'
import { newLinesOf } from './newLines.ts'

const idOf = (node: Node): BlockId => node.attrs['id'] as BlockId

/** The marker is left out, because renumbering changes it. */
const openingWords = (node: Node): QuotedPart => ({
  block: idOf(node),
  quote: node.textContent.slice(textMarker(node).length),
  metric: 'opensNothing',
})

/** Stores that the line is to stay what it is while it has these words. */
export function refuseOpening({ state }: Editor, node: Node): void {
  const [doc, words] = [bindingOf(state)?.doc, openingWords(node)]
  if (doc && !areWordsRight(words, labelledTextOf(state)?.front.decisions))
    writeDecisions(doc, decisionsOf([wordsDecision(words)]))
}

/** Gives the reader each older line that she has edited and left, if it opens something that she has not refused. */
export function findOpeners(editor: Editor, unfinished: unknown): void {
  const [tracked, text, { children }] = [newLinesOf(editor), labelledTextOf(editor.state), editor.state.doc]
  for (const [index, node] of children.entries()) {
    const [id, nextId] = [idOf(node), children[index + 1]?.attrs['id'] as unknown]
    const [line, next] = [tracked.get(id), tracked.get(nextId)]
    const isEdited = line?.state === 'edited' || line?.state === 'typed'
    const below = next?.state === 'typed' && nextId !== unfinished ? next : undefined
    // A month that had no task gets its first one.
    const isBareMonth = !line && below && monthsAlone(node.textContent)
    if (!text || id === unfinished || !(isEdited || isBareMonth)) continue
    if (line && line.node.type !== node.type) {
      // She chose its kind.
      if (node.type.name !== NODES.heading && (line.node.type.name === NODES.heading || openingOf(text, id)))
        refuseOpening(editor, node)
    } else if (line?.state !== 'typed') {
      const opening = areWordsRight(openingWords(node), text.front.decisions)
        ? null
        : openingOf(text, id, below)
      if (opening) tracked.set(id, { ...opening, node, state: 'typed' })
      // A heading without a number may be known only by the line that she is typing below it.
      else if (!next || nextId !== unfinished) tracked.delete(id)
    }
  }
}

/**
 * A month that is opened among the tasks of another takes those below it. `old` is the line that was read, and `read`
 * what it became. Returns whether anything changed.
 */
export function takeFollowers(tr: Transaction, old: Node | undefined, read: Node | undefined): boolean {
  if (!old || !read || !isItem(old)) return false
  const alone = isParagraph(read) ? monthsAlone(read.textContent)?.join() : undefined
  const months: unknown = alone ?? read.attrs['months']
  const index = tr.doc.children.indexOf(read)
  if (!months || (months === old.attrs['months'] && !alone) || index < 0) return false
  const start = tr.doc.resolve(0).posAtIndex(index)
  let position = start + read.nodeSize
  for (const node of tr.doc.children.slice(index + 1)) {
    const isFollower = node.attrs['months'] === old.attrs['months'] && !node.attrs['monthHeading']
    if (isFollower) tr.setNodeAttribute(position, 'months', months)
    else if (!isParagraph(node) || !tr.docChanged) break
    position += node.nodeSize
  }
  const follower = tr.doc.nodeAt(start + read.nodeSize)
  if (!tr.docChanged || !follower) return false
  if (alone)
    tr.setNodeAttribute(start + read.nodeSize, 'monthHeading', `${read.textContent}\n`).delete(
      start,
      start + read.nodeSize,
    )
  // Her lines join the list that they now lead.
  else
    for (let at = index; tr.doc.maybeChild(at)?.attrs['months'] === months; at--)
      if (tr.doc.child(at).attrs['number'] === '')
        tr.setNodeAttribute(tr.doc.resolve(0).posAtIndex(at), 'number', follower.attrs['number'])
  return true
}

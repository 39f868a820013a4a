import { type Command, Extension } from '@tiptap/core'
import { isChangeOrigin } from '@tiptap/extension-collaboration'
import type { Node } from '@tiptap/pm/model'
import { Plugin, type Transaction } from '@tiptap/pm/state'
import type { TypedNumber } from '#shared/plan/numbering.ts'
import {
  listKey,
  listMarker,
  nextMarker,
  paragraphNumber,
  renumbered,
} from '#shared/plan/paragraphNumbers.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import { NODES } from '#shared/text/schema.ts'
import { inlineText, KEEPS_IDS } from '../commands/replaceText.ts'
import { newBlockId } from '../schema/ids.ts'

export const numberOf = (node: Node | null): TypedNumber | null =>
  node?.type.name === NODES.paragraph ? paragraphNumber(inlineText(node)) : null

/** Paragraphs with consecutive numbers. `next` counts up from the first number while renumbering. */
type Sequence = { key: number; next: number }
/** `section` is the id of the heading above. */
type Member = { sequence: Sequence; value: number; section: unknown }

const isHeading = (node: Node): boolean => node.type.name === NODES.heading
const headingIds = (doc: Node): unknown[] => doc.children.filter(isHeading).map(({ attrs }) => attrs['id'])

function membersOf(doc: Node): Map<unknown, Member> {
  const members = new Map<unknown, Member>()
  const last = new Map<number, Member>()
  let section: unknown
  for (const node of doc.children) {
    if (isHeading(node)) section = node.attrs['id']
    const number = numberOf(node)
    if (number === null) continue
    const { value } = number
    const key = listKey(number)
    const previous = last.get(key)
    const member = {
      value,
      section,
      sequence: previous?.value === value - 1 ? previous.sequence : { key, next: value },
    }
    last.set(key, member)
    members.set(node.attrs['id'], member)
  }
  return members
}

/** A paragraph that was moved under another heading joins the sequence there, or starts one. */
function regroupMoved(members: Map<unknown, Member>, before: Node, after: Node): void {
  const old = new Set(headingIds(before))
  const lasting = new Set([undefined, ...headingIds(after).filter((id) => old.has(id))])
  const placed = [...membersOf(after)].flatMap(([id, { section }]) => {
    const member = members.get(id)
    return member ? { member, section } : []
  })
  const hasMoved = ({ member, section }: (typeof placed)[number]): boolean =>
    member.section !== section && lasting.has(section) && lasting.has(member.section)
  for (const [index, one] of placed.entries()) {
    if (!hasMoved(one)) continue
    const { key } = one.member.sequence
    const nearest = [...placed.slice(0, index).reverse(), ...placed.slice(index + 1)].find(
      (other) => other.section === one.section && other.member.sequence.key === key && !hasMoved(other),
    )
    Object.assign(one.member, {
      section: one.section,
      sequence: nearest?.member.sequence ?? { key, next: 1 },
    })
  }
}

/** Keeps sequences consecutive after an insertion, deletion or move. Numbers that the user typed are never changed. */
function renumber(before: Node, after: Node): TextEdit[] {
  const members = membersOf(before)
  regroupMoved(members, before, after)
  const open = new Map<number, Sequence>()
  const edits: TextEdit[] = []
  after.forEach((node, position, index) => {
    const number = numberOf(node)
    const member = members.get(node.attrs['id'])
    if (number === null) {
      // A paragraph that became a goal with the same number keeps its place.
      if (member !== undefined && node.attrs['number']) member.sequence.next += 1
      return
    }
    const key = listKey(number)
    const following = members.get(after.maybeChild(index + 1)?.attrs['id'])?.sequence
    const sequence =
      member?.sequence ??
      [following, open.get(key)].find((one) => one?.key === key && one.next === number.value)
    if (sequence === undefined) {
      open.delete(key)
      return
    }
    open.set(key, sequence)
    const expected = sequence.next++
    if (member?.value === number.value && expected !== number.value)
      edits.push({
        from: position + 1,
        to: position + 1 + number.text.length,
        text: renumbered(number, expected),
      })
  })
  return edits
}

/** Remote changes arrive renumbered, and find-and-replace must change nothing else. */
const isExempt = (tr: Transaction): boolean => isChangeOrigin(tr) || tr.getMeta(KEEPS_IDS) === true

const hasSameNumbers = (before: Node, after: Node): boolean =>
  before.childCount === after.childCount &&
  before.children.every(
    (node, index) =>
      node === after.child(index) || numberOf(node)?.value === numberOf(after.child(index))?.value,
  )

/** Starts the next numbered or dashed paragraph, or ends the list on an empty one. */
export const continueList: Command = ({ tr }) => {
  const { $from, empty } = tr.selection
  const { parent, parentOffset, pos } = $from
  const isParagraph = empty && $from.depth === 1 && parent.type.name === NODES.paragraph
  const marker = isParagraph ? listMarker(inlineText(parent)) : ''
  if (marker === '' || parentOffset < marker.length) return false
  // Splitting "1、… 2、…" needs no new number.
  if (numberOf(parent.cut(parentOffset)) !== null) return false
  if (parent.content.size === marker.length) tr.delete($from.start(), pos)
  else {
    const attrs = { ...parent.attrs, id: newBlockId(), lead: null, tail: null, page: null }
    tr.split(pos, 1, [{ type: parent.type, attrs }]).insertText(nextMarker(marker))
  }
  tr.scrollIntoView()
  return true
}

/** Paragraphs that start with a typed number (1、) or a dash behave as a list. */
export const NumberedParagraphs = Extension.create({
  name: 'numberedParagraphs',
  addKeyboardShortcuts() {
    return { Enter: () => this.editor.commands.command(continueList) }
  },
  addProseMirrorPlugins: () => [
    new Plugin({
      appendTransaction: (transactions, before, { doc, tr }) => {
        if (before.doc === doc || transactions.some(isExempt) || hasSameNumbers(before.doc, doc)) return null
        for (const { from, to, text } of renumber(before.doc, doc).toReversed())
          tr.replaceWith(from, to, doc.type.schema.text(text, doc.nodeAt(from)?.marks))
        return tr.docChanged ? tr : null
      },
    }),
  ],
})

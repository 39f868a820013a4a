import { diffChars } from 'diff'
import * as Y from 'yjs'
import { longestIncreasingSubsequence } from '#shared/plan/compare/longestIncreasingSubsequence.ts'
import { pairBy } from '#shared/plan/compare/pairBy.ts'
import { splitRuns } from '#shared/plan/lib/splitRuns.ts'
import { BODY, FRONT, NODES } from '../schema.ts'
import { nestLists } from './lists.ts'
import { decodeMarks } from './marks.ts'
import {
  at,
  changedKeys,
  createNode,
  HARD_BREAK,
  idsOf,
  type Node,
  ownText,
  type Run,
  sameNode,
  sameRuns,
} from './node.ts'
import { byIdentity } from './pair.ts'
import { marksPerUnit } from './tokens.ts'
import { readElement, storedFront, readRuns, type Tree } from './tree.ts'

const TEXT = '#text'
const MAX_EDIT_LENGTH = 1000

const textNode = (runs: readonly Run[]): Node => ({ ...createNode(TEXT), runs })

/** A node's children as the binding stores them: one text between hard breaks. */
function contentOf(node: Node): Node[] {
  const content = splitRuns(
    node.runs,
    (next, last) => next.marks !== HARD_BREAK && last.marks !== HARD_BREAK,
  ).map((runs) => (runs[0].marks === HARD_BREAK ? createNode(NODES.hardBreak) : textNode(runs)))
  return [...content, ...node.children]
}

function build(node: Node): Y.XmlElement | Y.XmlText {
  if (node.type === TEXT) {
    const text = new Y.XmlText()
    const delta = node.runs.map(({ text: insert, marks }) => ({ insert, attributes: decodeMarks(marks) }))
    text.applyDelta(delta)
    return text
  }
  const element = new Y.XmlElement(node.type)
  // Yjs types attributes as strings but stores any JSON value.
  for (const [name, value] of Object.entries(node.attrs)) element.setAttribute(name, value as string)
  element.insert(0, contentOf(node).map(build))
  return element
}

function writeMarks(text: Y.XmlText, wanted: readonly Run[]): void {
  const runs = readRuns(text)
  if (sameRuns(runs, wanted)) return
  const [before, after] = [marksPerUnit(runs), marksPerUnit(wanted)]
  for (let from = 0, to = 1; to <= after.length; to++) {
    if (before[to] === before[from] && after[to] === after[from]) continue
    const marks = decodeMarks(at(after, from))
    const names = changedKeys(decodeMarks(at(before, from)), marks)
    if (names.length > 0)
      text.format(from, to - from, Object.fromEntries(names.map((name) => [name, marks[name] ?? null])))
    from = to
  }
}

function writeText(text: Y.XmlText, current: Node, wanted: Node): void {
  const [before, after] = [ownText(current), ownText(wanted)]
  const changes = diffChars(before, after, { maxEditLength: MAX_EDIT_LENGTH }) ?? [
    { value: before, removed: true, added: false },
    { value: after, removed: false, added: true },
  ]
  let offset = 0
  for (const { value, added, removed } of changes) {
    if (added) text.insert(offset, value)
    if (removed) text.delete(offset, value.length)
    else offset += value.length
  }
  writeMarks(text, wanted.runs)
}

function writeElement(element: Y.XmlElement, current: Node, wanted: Node): void {
  for (const name of changedKeys(current.attrs, wanted.attrs)) {
    if (wanted.attrs[name] === undefined) element.removeAttribute(name)
    else element.setAttribute(name, wanted.attrs[name] as string)
  }
  writeChildren(element, contentOf(wanted))
}

function writeChildren(parent: Y.XmlFragment, wanted: readonly Node[]): void {
  const children = parent.toArray()
  const current = children.map((child) =>
    child instanceof Y.XmlElement
      ? readElement(child)
      : textNode(child instanceof Y.XmlText ? readRuns(child) : []),
  )
  const pairs = pairBy(current, wanted, [
    byIdentity,
    (node) => idsOf(node).map((id) => `${node.type} ${id}`),
    ({ type, source }) => (source === undefined ? [] : [`${type} ${source.element}`]),
    (node) => (idsOf(node).length === 0 ? [`${node.type} ${ownText(node)}`] : []),
    (node) => (idsOf(node).length === 0 ? [node.type] : []),
  ])
  // Yjs cannot move an element: those out of order are deleted and built again.
  const paired = pairs.filter((index) => index >= 0)
  const kept = new Set([...longestIncreasingSubsequence(paired)].map((place) => at(paired, place)))
  for (let index = children.length - 1; index >= 0; index--) if (!kept.has(index)) parent.delete(index, 1)
  for (const [index, node] of wanted.entries()) {
    const partner = at(pairs, index)
    const child = children[partner]
    if (!kept.has(partner)) parent.insert(index, [build(node)])
    else if (sameNode(at(current, partner), node)) continue
    else if (child instanceof Y.XmlElement) writeElement(child, at(current, partner), node)
    else if (child instanceof Y.XmlText) writeText(child, at(current, partner), node)
  }
}

/** Makes the document equal to the tree with ordinary edits, leaving alone whatever is equal already. */
export function writeTree(doc: Y.Doc, tree: Tree): void {
  doc.transact(() => {
    const front = doc.getMap(FRONT)
    for (const key of changedKeys(storedFront(doc), tree.front)) {
      if (tree.front[key] === undefined) front.delete(key)
      else front.set(key, tree.front[key])
    }
    writeChildren(doc.getXmlFragment(BODY), nestLists(tree.body))
  })
}

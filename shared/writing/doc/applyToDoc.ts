/** Applies the writer's change to a Yjs document, for the editor and the server alike. Formats, images and comments' anchors stay. */
import * as Y from 'yjs'
import type { Block } from '#shared/plan/blocks/block.ts'
import { unpackCorrections } from '#shared/plan/decisions/correction.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { EXCLUSIVE } from '#shared/text/exclusive.ts'
import { coveredBy } from '#shared/text/fromDoc.ts'
import { at } from '#shared/text/merge/node.ts'
import { SCHEMA_ATTRIBUTES } from '#shared/text/merge/tree.ts'
import { placeCells } from '#shared/text/placeCells.ts'
import { isFixAttribute } from '#shared/text/roots.ts'
import { BODY, NODES } from '#shared/text/schema.ts'
import { elementOf } from '#shared/text/toDoc.ts'
import { nodesOfBlocks } from '#shared/text/toNodes.ts'
import { writeDecisions } from '#shared/text/decisions.ts'
import type { Attributes, Change, Step } from '../change/change.ts'
import { BlockWords } from './blockWords.ts'
import { charactersOf } from './characters.ts'
import { attach, detach, EditableTree, EditableElement, indexOf, parentElement } from './editableTree.ts'

/** New blocks go through a scratch document, so that they are stored as an import stores them. */
function elementsOf(blocks: readonly Block[], scratch: Y.Doc): EditableElement[] {
  const elements = nodesOfBlocks(blocks).map(elementOf)
  scratch.getXmlFragment(BODY).insert(0, elements)
  return elements.map((element) => EditableElement.read(element))
}

function setAttributes(block: EditableElement, { fix, months, rows, ...plain }: Attributes): void {
  // Corrections can only be removed.
  const removed =
    fix === undefined
      ? []
      : Object.keys(block.attrs).filter((name) => isFixAttribute(name) && !(name in unpackCorrections(fix)))
  const changes: [string, unknown][] = [
    ...Object.entries({ ...plain, ...(months && { months: months.join() }) }),
    ...(rows === undefined ? [] : Object.entries({ rowspan: rows > 1 ? rows : null })),
    ...removed.map((name): [string, null] => [name, null]),
  ]
  for (const [name, value] of changes) {
    const usual = SCHEMA_ATTRIBUTES[block.type]?.[name] ?? null
    if ((value ?? usual) === (block.attrs[name] ?? usual)) continue
    if ((value ?? usual) === usual) delete block.attrs[name]
    else block.attrs[name] = value
  }
}

/** A cell that is merged with the rows below moves down to the next. */
function removeRow(table: EditableElement, index: number): void {
  const [row, next] = [at(table.children, index), table.children[index + 1]]
  if (next && row.children.some(({ attrs }) => coveredBy(attrs).rows)) {
    const cells = placeCells(
      table.children.map(({ children }) => children.map((cell) => ({ ...coveredBy(cell.attrs), cell }))),
    )
    const merged = cells.filter((one) => one.row === index && one.rows)
    for (const { cell, rows = 1 } of merged) setAttributes(cell, { rows: rows - 1 })
    const below = [...merged, ...cells.filter((one) => one.row === index + 1)].sort(
      (a, b) => a.column - b.column,
    )
    for (const [place, one] of below.entries()) if (one.row === index) attach(next, place, [one.cell])
  }
  detach(row)
}

function applySteps(tree: EditableTree, steps: readonly Step[]): void {
  const scratch = new Y.Doc()
  const wordsIn = memoizeWeak((block: EditableElement) => new BlockWords(block, tree.newId))
  const wordsOf = (id: BlockId): BlockWords => wordsIn(tree.block(id))
  const paragraph = (text: string): EditableElement =>
    EditableElement.paragraph({ id: tree.newId() }, charactersOf(text))
  const tableOf = (cell: BlockId): EditableElement => parentElement(parentElement(tree.block(cell)))
  /** The list item with this id, or the row of the cell. */
  const lineOf = (id: BlockId): EditableElement =>
    tree.block(id).type === NODES.listItem ? tree.block(id) : parentElement(tree.block(id))

  const apply = (step: Step): void => {
    switch (step.type) {
      case 'edit':
        return wordsOf(step.block).edit(step.from, step.to, step.text)
      case 'copy':
        return wordsOf(step.block).splice(step.at, step.at, wordsOf(step.source).slice(step.from, step.to))
      case 'mark':
        return wordsOf(step.block).mark(step.from, step.to, step.readAs)
      case 'set':
        return setAttributes(tree.block(step.block), step.attributes)
      case 'insert':
        return tree.insert(tree.root, tree.topIndex(step.before), elementsOf(step.blocks, scratch))
      case 'move': {
        const indexes = step.blocks.map((id) => tree.topIndex(id))
        const from = Math.min(...indexes)
        const moved = tree.root.children.splice(from, Math.max(...indexes) + 1 - from)
        return attach(tree.root, tree.topIndex(step.before), moved)
      }
      case 'insertItem': {
        const above = tree.block(step.block)
        const item = EditableElement.create(NODES.listItem, { id: step.item.id }, [paragraph(step.item.text)])
        return tree.insert(parentElement(above), indexOf(above) + 1, [item])
      }
      case 'moveBeside': {
        const [own, other] = [lineOf(step.block), lineOf(step.other)]
        detach(own)
        return attach(parentElement(other), indexOf(other) + (step.place === 'after' ? 1 : 0), [own])
      }
      case 'remove': {
        const block = tree.block(step.block)
        // The last item of a list takes that list along.
        const isLast = block.type === NODES.listItem && parentElement(block).children.length === 1
        return detach(isLast ? parentElement(block) : block)
      }
      case 'insertRow': {
        const cells = step.cells.map(({ id, text }) =>
          EditableElement.create(NODES.tableCell, { id }, text.split('\n').map(paragraph)),
        )
        return tree.insert(tableOf(step.block), step.row, [EditableElement.create(NODES.tableRow, {}, cells)])
      }
      case 'removeRow':
        return removeRow(tableOf(step.block), step.row)
    }
  }
  for (const step of steps) apply(step)
}

/** `change` must have been made for the document's current text. It is written in one transaction. */
export function applyToDoc(doc: Y.Doc, { steps, decisions }: Change, newId: () => BlockId): void {
  const tree = new EditableTree(doc.getXmlFragment(BODY), newId)
  applySteps(tree, steps)
  doc.transact(({ meta }) => {
    meta.set(EXCLUSIVE, true)
    tree.root.write()
    writeDecisions(doc, decisions)
  })
}

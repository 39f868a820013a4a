/** Decides whether a step can still be undone after colleagues' edits. */
import * as Y from 'yjs'
import { NODES } from '#shared/text/schema.ts'
import { itemsOf, itemKey, itemText, typeOf } from './items.ts'
import { type PreviewCharacter, type UndoStep, UndoPreview } from './undoPreview.ts'

const FIGURE = /\p{Nd}+(?:[.,:/．-]\p{Nd}+)*[百千万萬亿億]*|[〇零一二两兩三四五六七八九十百千万萬亿億]+/gu
const CELLS: ReadonlySet<string> = new Set([NODES.tableCell, NODES.tableHeader])

const join = (characters: readonly PreviewCharacter[]): string =>
  characters.map(({ value }) => value).join('')

/** Whether an element or text would still hold words after the undo. */
function keepsWords(item: Y.Item, preview: UndoPreview): boolean {
  const type = item.deleted ? null : typeOf(item)
  if (type instanceof Y.XmlText) return preview.characters(type).some(({ fate }) => fate === 'kept')
  return type instanceof Y.XmlElement && [...itemsOf(type)].some((child) => keepsWords(child, preview))
}

function figuresOf(
  characters: readonly PreviewCharacter[],
): { figure: string; first: PreviewCharacter | undefined }[] {
  return [...join(characters).matchAll(FIGURE)].map((match) => ({
    figure: match[0],
    first: characters[match.index],
  }))
}

/** Whether the result has a figure that neither stands there now nor did before the step. */
function buildsFigure(characters: readonly PreviewCharacter[], original: string): boolean {
  const now = figuresOf(characters.filter(({ fate }) => fate !== 'restored'))
  const known = new Set(original.match(FIGURE))
  return figuresOf(characters.filter(({ fate }) => fate !== 'removed')).some(
    ({ figure, first }) =>
      !known.has(figure) && !now.some((one) => one.first === first && one.figure === figure),
  )
}

/** Whether restored words would have neither of their former neighbours, as after a split before them. */
function losesContext(characters: readonly PreviewCharacter[], original: string): boolean {
  const result = characters.filter(({ fate }) => fate !== 'removed')
  const text = `\n${join(result)}\n`
  const mask = result.map(({ fate }) => (fate === 'restored' ? '+' : ' ')).join('')
  return [...mask.matchAll(/\++/gu)].some(({ index, 0: run }) => {
    const around = text.slice(index, index + run.length + 2)
    return !original.includes(around.slice(1)) && !original.includes(around.slice(0, -1))
  })
}

/** Whether a colleague wrote inside the step's words, or continued words that would return to another block. */
function isBuiltOn(
  characters: readonly PreviewCharacter[],
  { removed }: UndoPreview,
  client: number,
): boolean {
  const isRemoved = (id: Y.ID | null): boolean => id !== null && removed.has(itemKey(id))
  const isMoved = !characters.some(({ fate }) => fate === 'restored')
  return characters.some(
    ({ fate, item }) =>
      fate === 'kept' &&
      item.id.client !== client &&
      isRemoved(item.origin) &&
      (isMoved || isRemoved(item.rightOrigin)),
  )
}

/**
 * Null if undoing the step would damage a colleague's edit. Otherwise the blocks that the step created and that
 * must stay, because a colleague wrote in them. `before` has the texts that the step changed, as they were.
 */
export function checkUndo(doc: Y.Doc, step: UndoStep, before: Iterable<string>): ReadonlySet<Y.Item> | null {
  const preview = new UndoPreview(doc, step)
  const { containers, restored, removed } = preview
  const replaces = restored.size > 0
  if (preview.isOrphaned || (preview.isOverwritten && (replaces || removed.size === 0))) return null
  const kept = new Set([...containers].filter((item) => keepsWords(item, preview)))
  for (const item of containers) {
    const element = typeOf(item)
    if (!(element instanceof Y.XmlElement)) continue
    // Removing the cells around a kept one would shift it to another column.
    if (kept.has(item) && (replaces || CELLS.has(element.nodeName))) return null
    const isCorrected = [...element._map.values()].some(
      ({ id, deleted }) => !deleted && id.client !== doc.clientID,
    )
    if (isCorrected && replaces) return null
  }
  const original = `\n${[...before].join('\n')}\n`
  const restoresWords = [...restored].some((item) => itemText(item) !== '')
  for (const text of preview.texts) {
    const characters = preview.characters(text)
    if (buildsFigure(characters, original) || losesContext(characters, original)) return null
    if (restoresWords && isBuiltOn(characters, preview, doc.clientID)) return null
  }
  return kept
}

/** Rebuilds the text that a change was made for. A suggestion stores only its own blocks, so the others are taken from today. */
import { READ_AS } from '#shared/plan/blocks/readAs.ts'
import { plainNodes } from '#shared/text/merge/applying/plainPatch.ts'
import { nodeWithText } from '#shared/text/merge/applying/nodeWithText.ts'
import { copyValues } from '#shared/text/merge/attributes.ts'
import { decodeMarks, encodeMarks } from '#shared/text/merge/marks.ts'
import { compactRuns, HARD_BREAK, idsOf, type Node, ownText, textOf } from '#shared/text/merge/node.ts'
import { type Body, hasId, isHeading, outlineLevel, until } from '#shared/text/merge/outline.ts'
import type { StoredChange } from '#shared/text/merge/storedChange.ts'
import { blockIdsOf, isTable, withRowsOf } from './revert.ts'

/** Today's version of the child at `index` of a stored table, row or cell. A cell's paragraphs may have no ids. */
function twinIn(now: Node, old: Node, index: number): Node | undefined {
  const ids = old.children.slice(index, index + 1).flatMap(idsOf)
  if (ids.length > 0) return now.children.find((child) => hasId(child, ids))
  return old.children.length === now.children.length ? now.children[index] : undefined
}

/** Gives a stored block today's formats. A suggestion stores none, so old bold type would look like a colleague's edit. */
function withFormatsOf(now: Node | undefined, old: Node): Node {
  if (now?.type !== old.type) return old
  const stored = plainNodes([{ ...now, children: [] }], undefined, [now.type])[0]?.attrs ?? now.attrs
  const formats = Object.entries(now.attrs).filter(([name]) => !(name in stored) && !name.startsWith('fix'))
  const isPlain = old.runs.length > 0 && old.runs.every(({ marks }) => marks === '' || marks === HARD_BREAK)
  return {
    ...old,
    attrs: { ...Object.fromEntries(formats), ...old.attrs },
    runs: isPlain ? nodeWithText(now, ownText(old)).runs : old.runs,
    children: old.children.map((child, index) => withFormatsOf(twinIn(now, old, index), child)),
  }
}

/** Today's text, with the change's own blocks as they were when it was made. */
function asKnownTo({ cell, from }: Pick<StoredChange, 'cell' | 'from'>, body: Body): Body {
  if (cell !== null)
    return body.map((node) =>
      node.attrs['id'] === cell
        ? withFormatsOf(node, { ...node, children: from })
        : { ...node, children: asKnownTo({ cell, from }, node.children) },
    )
  const known = new Map(from.flatMap((node) => blockIdsOf(node).map((id) => [id, node])))
  return body.map((node): Node => {
    const [old] = blockIdsOf(node).flatMap((id) => known.get(id) ?? [])
    if (old === undefined || old.type !== node.type) return node
    const formatted = withFormatsOf(node, old)
    if (isTable(node)) return withRowsOf(node, formatted)
    return { ...formatted, attrs: copyValues(formatted.attrs, node.attrs, ['monthHeading', 'number']) }
  })
}

/** Removes a section that a colleague has begun under the heading that the change adds, such as 经费预算. The merge then joins the two. */
function withoutTwinSection({ from, to, places = [], before = [] }: StoredChange, body: Body): Body {
  const old = from.flatMap(idsOf)
  const heading = to.find((node) => !hasId(node, old))
  if (heading === undefined || !isHeading(heading)) return body
  const neighbours = [...before, ...places.flatMap(({ above, below }) => [...above, ...below])]
  const isKnown = (node: Node): boolean => hasId(node, [...neighbours, ...idsOf(heading)])
  // A change that also edits blocks stores only their neighbours, so only the blocks up to the next of those can be new.
  const last = body.findLastIndex((node) => hasId(node, old))
  const twin = (old.length === 0 ? body : until(body.slice(last + 1), isKnown)).find(
    (node) =>
      outlineLevel(node) === outlineLevel(heading) && textOf(node) === textOf(heading) && !isKnown(node),
  )
  if (twin === undefined) return body
  const start = body.indexOf(twin)
  const own = until(
    body.slice(start + 1),
    (node) => outlineLevel(node) <= outlineLevel(heading) || isKnown(node),
  )
  return body.toSpliced(start, own.length + 1)
}

export const hasEntryMarks = ({ runs }: Node): boolean => runs.some(({ marks }) => marks.includes(READ_AS))

/** Removes the marks that make words a goal or an item from those blocks of `known` that a colleague has edited since. */
export function withoutEntryMarks(known: Body, today: Body): Body {
  const texts = new Map(today.map((node) => [node.attrs['id'], ownText(node)]))
  return known.map((node) => {
    if (!hasEntryMarks(node) || texts.get(node.attrs['id']) === ownText(node)) return node
    const runs = node.runs.map(({ text, marks }) => ({
      text,
      marks: marks === HARD_BREAK ? marks : encodeMarks({ ...decodeMarks(marks), [READ_AS]: null }),
    }))
    return { ...node, runs: compactRuns(runs) }
  })
}

export const knownText = (change: StoredChange, body: Body): Body =>
  asKnownTo(change, withoutTwinSection(change, body))

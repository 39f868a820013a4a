import type { Editor } from '@tiptap/core'
import type { Node } from '@tiptap/pm/model'
import type { Finding } from '#shared/plan/check.ts'
import { BlockId } from '#shared/plan/ids.ts'
import type { FigureLink } from '#shared/plan/summaryRef.ts'
import { checkFigure, type Figures } from '#shared/year/summary/figures.ts'

export type ChangedFigure = Extract<Finding, { kind: 'figure-changed' }>
type PlacedLink = FigureLink & { from: number; to: number; block: BlockId; lead: string }

/** How much of the sentence before a figure the check shows. */
const LEAD_LENGTH = 60

/** Joins the parts of a link that other formatting has split. */
function linksOf(doc: Node): PlacedLink[] {
  const links: PlacedLink[] = []
  let block: BlockId | undefined
  let before = ''
  let rowEnd = 0
  doc.descendants(({ isBlock, type, nodeSize, attrs, marks, text = '' }, from) => {
    // A figure in a table is known by the cells before it.
    if (isBlock)
      [block, before] = [
        BlockId.safeParse(attrs['id']).data ?? block,
        from < rowEnd ? `${before.trim()} ` : '',
      ]
    if (type.spec['tableRole'] === 'row') rowEnd = from + nodeSize
    const href: unknown = marks.find((mark) => mark.type.name === 'link')?.attrs['href']
    const last = links.at(-1)
    const to = from + text.length
    if (last?.to === from && last.href === href) Object.assign(last, { to, text: last.text + text })
    else if (typeof href === 'string' && block && text)
      links.push({ href, text, from, to, block, lead: before })
    before = (before + text).slice(-LEAD_LENGTH)
  })
  return links
}

export const changedFigures = (doc: Node, figures: Figures): ChangedFigure[] =>
  linksOf(doc).flatMap(({ block, href, text, lead }): ChangedFigure[] => {
    const change = checkFigure({ href, text }, figures)
    if (change === null) return []
    return [
      {
        kind: 'figure-changed',
        block,
        quote: lead.replace(/^.*(?:。|\. )/u, '') + text,
        link: { href, text },
        ...change,
      },
    ]
  })

/** Replaces a figure, or with null unlinks it. Does nothing if a colleague has changed it meanwhile. */
export function settleFigure(
  { state, view }: Editor,
  { block, link }: ChangedFigure,
  update: FigureLink | null,
): void {
  const { doc, tr, schema } = state
  const found = linksOf(doc).find(
    (one) => one.block === block && one.href === link.href && one.text === link.text,
  )
  if (found === undefined) return
  const { from, to } = found
  if (update === null) return view.dispatch(tr.removeMark(from, to, schema.marks['link']))
  const marks = schema.mark('link', { href: update.href }).addToSet(doc.nodeAt(from)?.marks ?? [])
  view.dispatch(tr.replaceWith(from, to, schema.text(update.text, marks)))
}

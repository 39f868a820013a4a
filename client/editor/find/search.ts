import type { Editor } from '@tiptap/core'
import { type EditorState, PluginKey } from '@tiptap/pm/state'
import { Decoration, DecorationSet } from '@tiptap/pm/view'
import { cacheByInputs } from '#shared/plan/lib/memoize.ts'
import { blockLabels } from '#shared/plan/numbering/numbering.ts'
import { forEachTextBlock, inlineText } from '../commands/replaceText.ts'
import { repeatScroll } from '../layout/chunks.ts'
import { labelledTextOf } from '../readings/typedPlan.ts'
import { pluginExtension } from '../pluginExtension.ts'

// prosemirror-search cannot see month headings, which are decorations here, and highlights every match on each key.

/** Finds the matches in one text. */
export type Query = (text: string) => Match[]
/** A match in a month heading is empty, at the start of the month's first item. */
export type Match = { from: number; to: number }

/** Matches highlighted on each side of the cursor. Building a DecorationSet takes blocks × decorations steps. */
const HIGHLIGHTS = 250

const key = new PluginKey<Query | null>('search')
const cached = cacheByInputs<Match[]>()

function findMatches(state: EditorState, query: Query): Match[] {
  const typed = labelledTextOf(state)
  const labels = typed === undefined ? [] : blockLabels(typed.front, typed.blocks)
  const headed = new Set<unknown>(
    labels.flatMap(({ monthHeading }, index) =>
      query(monthHeading).length === 0 ? [] : [typed?.blocks[index]?.id],
    ),
  )
  const matches: Match[] = []
  forEachTextBlock(state.doc, (block, start) => {
    if (headed.has(block.attrs['id'])) matches.push({ from: start, to: start })
    for (const { from, to } of query(inlineText(block))) matches.push({ from: start + from, to: start + to })
  })
  return matches
}

/** All matches, and the index of the selected one or -1. */
export function searchResults(state: EditorState): { matches: readonly Match[]; current: number } {
  const query = key.getState(state)
  if (!query) return { matches: [], current: -1 }
  const { doc, selection } = state
  const matches = cached(query, [doc], () => findMatches(state, query))
  return {
    matches,
    current: matches.findIndex(({ from, to }) => from === selection.from && to === selection.to),
  }
}

export function setQuery({ state, view }: Editor, query: Query | null): void {
  view.dispatch(state.tr.setMeta(key, query))
}

/** Selects the next or previous match, wrapping around, and scrolls to it. Step 0 may stay at the cursor. */
export function goToMatch(editor: Editor, step: -1 | 0 | 1): void {
  const { matches, current } = searchResults(editor.state)
  const ahead = Math.max(
    0,
    matches.findIndex(({ from }) => from >= editor.state.selection.from),
  )
  const match = matches.at((current < 0 ? ahead + Math.min(step, 0) : current + step) % matches.length)
  if (match === undefined) return
  editor.commands.setTextSelection(match)
  const { dom } = editor.view
  repeatScroll(() => dom.querySelector('.search-current')?.scrollIntoView({ block: 'center' }))
}

function highlights(state: EditorState): DecorationSet | null {
  const { matches, current } = searchResults(state)
  if (matches.length === 0) return null
  const near = matches.findLastIndex(({ from }) => from <= state.selection.from)
  const decorations = matches.slice(Math.max(0, near - HIGHLIGHTS), near + HIGHLIGHTS).map((match) => {
    const { from, to } = match
    const attrs = { class: match === matches[current] ? 'search-match search-current' : 'search-match' }
    return from < to
      ? Decoration.inline(from, to, attrs)
      : Decoration.node(from - 1, state.doc.resolve(from).after(), attrs)
  })
  return DecorationSet.create(state.doc, decorations)
}

export const FindExtension = pluginExtension<Query | null>('search', () => ({
  key,
  state: {
    init: () => null,
    apply: (tr, query) => {
      const next = tr.getMeta(key) as Query | null | undefined
      return next === undefined ? query : next
    },
  },
  props: { decorations: highlights },
}))

/** The reported rows under their themes, with the committee's stored choices. */
import type { OutlineChoices } from '#shared/record/summaryAnswers.ts'
import type { Context } from './context.ts'
import { type SummaryEntry, summaryEntryOf } from './entries.ts'
import { asName } from './text.ts'
import { defaultThemes, type OfferedSentence, offeredSentences, OPENING } from './themes.ts'

export type SummaryTheme = {
  id: string
  name: string
  approach: OfferedSentence[]
  /** Starred ones first, and none that was left out. */
  entries: SummaryEntry[]
}
export type SummaryOutline = { opening: OfferedSentence[]; themes: SummaryTheme[] }

/** The chosen order. Each other theme goes before the one that follows it by default. */
function ordered(defaults: readonly string[], chosen: readonly string[]): string[] {
  const ids = [...new Set(chosen)]
  let next = ids.length
  for (const id of defaults.toReversed()) {
    if (ids.includes(id)) next = ids.indexOf(id)
    else ids.splice(next, 0, id)
  }
  return ids
}

export function summaryOutlineOf(context: Context, choices: OutlineChoices = {}): SummaryOutline {
  const { progress, words } = context
  const { themes: chosen = [], rows = [], ticked = [] } = choices
  const { names, themeOf } = defaultThemes(context)
  const common = new Map(Object.entries(words.common))
  const offered = offeredSentences(context, ticked)
  const byKey = new Map(rows.map((choice) => [choice.key, choice]))
  const typed = new Map(chosen.map(({ id, name = '' }) => [id, asName(name)]))
  const ids = ordered([...names.keys()], [...typed.keys()])
  const entries = progress.rows.flatMap((row) => summaryEntryOf(context, row, byKey.get(row.key)) ?? [])
  const placed = Map.groupBy(entries, ({ row }) => {
    const moved = byKey.get(row.key)?.theme
    return moved !== undefined && ids.includes(moved) ? moved : themeOf(row)
  })
  const themes = ids.map((id): SummaryTheme => ({
    id,
    name: typed.get(id) || names.get(id) || (common.get(id) ?? words.theme.other),
    approach: offered.get(id) ?? [],
    entries: (placed.get(id) ?? []).toSorted((a, b) => Number(b.isStarred) - Number(a.isStarred)),
  }))
  return { opening: offered.get(OPENING) ?? [], themes }
}

/** The titles of a compact annex without `annexVersion`, as 0.8 made it. The codes of such plans depend on this result. */
import type { Front } from '#shared/plan/blocks/block.ts'
import { PHRASES } from '#shared/reading/reader/entries.ts'
import type { TitledRow } from '#shared/reading/table/table.ts'
import type { UpgradeStep } from '../step.ts'

export type AnnexRow = { row: TitledRow; front: Pick<Front, 'annexVersion'>; title: string }

/** A shorter rest says too little: 完成. */
const MIN_LENGTH = 3

/** The phrases that give a value and say nothing else, where they start or end a title. */
function repeatsOf({ entry: { words = {}, fixed }, cells, cost }: TitledRow): string[] {
  // After a correction, the sentence and the column may differ.
  if (fixed.length > 0) return []
  const inTitle = (value = ''): string => (cells.title.includes(value) ? RegExp.escape(value) : '')
  const [owners, budget] = [inTitle(cells.owners), cost ? inTitle(words.budget) : '']
  // In a title with two dates, each belongs to its own words.
  const isOnlyTime =
    words.due !== undefined && cells.time.includes(words.due) && PHRASES.due(cells.title).length === 1
  const due = isOnlyTime ? inTitle(words.due) : ''
  return [
    owners && `[，,](?:由?${owners}(?:负责|負責|牵头|牽頭)|[负負][责責]人[为為是]?${owners})$`,
    owners && `, (?:led|run|organi[sz]ed) by ${owners}$`,
    budget && `(?:[，,](?:经费|經費|预算|預算)[为為]?|, (?:with a budget of|budget) )${budget}$`,
    due && `(?:[，,][于於在]?${due}(?:完成)?|,? by ${due})$`,
    due && `^(?:By ${due}, |${due}(?<=前)(?![的后後夕])，?)`,
  ].filter(Boolean)
}

function withFirstTitle(annexed: AnnexRow): AnnexRow {
  const { row, front } = annexed
  if (front.annexVersion) return annexed
  const repeats = repeatsOf(row).map((source) => new RegExp(source, 'u'))
  const shorten = (title: string): string => {
    const rest = repeats.reduce((left, repeat) => left.replace(repeat, ''), title)
    return rest === title || rest.length < MIN_LENGTH ? title : shorten(rest)
  }
  const title = shorten(row.cells.title)
  return title === annexed.title ? annexed : { ...annexed, title }
}

export const ANNEX_UPGRADES: readonly UpgradeStep<AnnexRow>[] = [
  { name: 'a title loses only the values at its ends', writtenUpTo: '0.8', up: withFirstTitle },
]

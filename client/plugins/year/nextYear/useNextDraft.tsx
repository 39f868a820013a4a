import { type ReactNode, useMemo, useState } from 'react'
import { langOfBlocks } from '#shared/plan/blocks/lang.ts'
import { planName } from '#shared/plan/blocks/planName.ts'
import { contentOfNodes } from '#shared/reading/inputs/planJson.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { type PeriodChoice, choicesFor } from '#shared/plugins/year/nextYear/choices.ts'
import {
  draftNextYear,
  type NextYearDraft,
  type NextYearSource,
} from '#shared/plugins/year/nextYear/draft.ts'
import { newBlockId } from '../../../editor/schema/ids.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { today } from '../../../lib/dates.ts'
import { SelectField } from '../../../ui/Select.tsx'
import { nextYearWords } from './messages.ts'

function choicesOf({ front, nodes }: NextYearSource): PeriodChoice[] {
  const { blocks } = contentOfNodes(front, [...nodes])
  return choicesFor(readPlan(front, blocks), planName(front, blocks), today().slice(0, 7))
}

type PreviewProps = { draft: NextYearDraft; choices: PeriodChoice[]; onShift: (years: number) => void }

function Preview({ draft, choices, onShift }: PreviewProps) {
  const words = useMessages(nextYearWords)
  const { blocks, notes, shift, shiftedYears, rewrites, isOtherTerm, leftovers } = draft
  const noted = (wanted: string): number => notes.filter(({ kind }) => kind === wanted).length
  const counts = [
    ['years', shiftedYears],
    ['festival', noted('festival')],
    ['result', noted('result')],
    ['unfinished', leftovers?.unfinished ?? 0],
    ['unreported', leftovers?.unreported ?? 0],
    ['rewrite', rewrites],
    ['review', noted('review') - rewrites],
  ] as const
  // A title need not name the year.
  const areDistinct = new Set(choices.map(({ title }) => title)).size === choices.length
  return (
    <>
      {shift === null ? (
        <p className="text-warn">{words.noYear}</p>
      ) : (
        <SelectField
          label={words.period}
          options={choices.map(({ by, year, title }) => ({
            value: by,
            label: areDistinct ? title : words.withYear(title, year),
            lang: langOfBlocks(blocks),
          }))}
          value={shift.by}
          onChange={onShift}
        />
      )}
      <ul>
        {isOtherTerm && <li>{words.otherTerm}</li>}
        {counts.map(([kind, count]) => count > 0 && <li key={kind}>{words[kind](count)}</li>)}
      </ul>
      {notes.length > 0 && <p className="soft">{words.hint}</p>}
    </>
  )
}

/** The next plan's draft, and a preview in which its period is chosen. */
export function useNextDraft(source: NextYearSource | undefined): {
  draft: NextYearDraft | undefined
  preview: ReactNode
} {
  const [chosen, setYears] = useState<number | null>(null)
  const choices = useMemo(() => (source ? choicesOf(source) : []), [source])
  const years = (choices.find(({ by }) => by === chosen) ?? choices[0])?.by ?? 1
  const draft = useMemo(() => source && draftNextYear(source, years, newBlockId), [source, years])
  return { draft, preview: draft && <Preview draft={draft} choices={choices} onShift={setYears} /> }
}

import { type ReactNode, useImperativeHandle, useMemo, useState } from 'react'
import { yearsBehind } from '#shared/plan/calendar/outdated.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { nodesOfBlocks } from '#shared/text/toNodes.ts'
import { useLanguage } from '../../../i18n/language.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { nextPlanLabel } from '../../../i18n/nextPlan.ts'
import { today } from '../../../lib/dates.ts'
import { RadioRow } from '../../../ui/Field.tsx'
import type { Slots } from '../../types.ts'
import { nextYearWords } from './messages.ts'
import { useNextDraft } from './useNextDraft.tsx'

/** Offers to import a plan whose period is ending as the next one's draft, so that no draft of the old one is left. */
export default function ImportOffer({ part, isLastYears, replacement }: Slots['importOptions']): ReactNode {
  const words = useMessages(nextYearWords)
  const language = useLanguage()
  const [chosen, setMode] = useState<'next' | 'same' | null>(null)
  const month = today().slice(0, 7)
  const { from = null, to = null } = part?.plan.period ?? {}
  const isEnding = to !== null && (to <= month || yearsBehind({ from, to }, month) > 0)
  const hasBegun = from !== null && from <= month
  const old = (isEnding || (isLastYears && hasBegun)) && !part?.front.summary && part
  const mode = chosen ?? (isEnding ? 'next' : 'same')
  const source = useMemo(
    () =>
      old && mode === 'next'
        ? { front: old.front, nodes: old.nodes ?? nodesOfBlocks(old.blocks), progress: null }
        : undefined,
    [old, mode],
  )
  const { draft, preview } = useNextDraft(source)
  useImperativeHandle(replacement, () => () => {
    if (!old || !draft) return undefined
    const { front, blocks, nodes, notes } = draft
    return { ...old, front, blocks, nodes, notes, plan: readPlan(front, blocks) }
  })
  return (
    old && (
      <>
        <RadioRow
          label={words.importAs}
          options={{ next: nextPlanLabel(old.plan.title, language), same: words.unchanged }}
          value={mode}
          onChange={setMode}
        />
        {preview}
      </>
    )
  )
}

import { type ReactNode, useMemo } from 'react'
import { moneySummaryLines } from '#shared/reading/budget/incomeWords.ts'
import { isAnnexTable } from '#shared/reading/render/annex.ts'
import type { FrozenPlan } from '#shared/record/adoption/frozen.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { DocumentView } from '../../ui/files/DocumentView.tsx'
import { lastLookWords } from './messages.ts'

/** The total that the vote is on, and the annex as it will print, if the paper has one. */
export function AnnexView({ frozen: { document, plan } }: { frozen: FrozenPlan }): ReactNode {
  const words = useMessages(lastLookWords)
  const [total] = moneySummaryLines(plan, useLanguage())
  const annex = useMemo(() => ({ ...document, blocks: document.blocks.filter(isAnnexTable) }), [document])
  const hasAnnex = annex.blocks.length > 0
  if (total === undefined && !hasAnnex) return null
  return (
    <div className="last-look-annex">
      {hasAnnex && (
        <>
          <p className="soft">{words.annex}</p>
          <DocumentView document={annex} label={words.annex} />
        </>
      )}
      {total && <p className="strong">{total}</p>}
    </div>
  )
}

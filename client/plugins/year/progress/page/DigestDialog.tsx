import { useState } from 'react'
import { monthlyDigest } from '#shared/plugins/year/progress/digest.ts'
import { today } from '../../../../lib/dates.ts'
import { CopyButton } from '../../../../ui/CopyButton.tsx'
import { FormDialog } from '../../../../ui/Dialog.tsx'
import { SelectField } from '../../../../ui/Select.tsx'
import { useMe } from '../../../../ui/useMe.ts'
import type { ViewProps } from '../report/target.ts'
import { useWords } from '../useWords.ts'
import { monthOptions } from './months.ts'

export function DigestDialog({ view: { progress, journal }, onClose }: ViewProps & { onClose: () => void }) {
  const { words, lang } = useWords()
  const { baseline } = progress
  // This page may be on loopback, or on https that colleagues do not trust.
  const me = useMe()
  const origin = me.shareable ? me.url : location.origin
  const months = monthOptions(
    baseline.span,
    progress.reports.map(({ date }) => date),
    lang,
  )
  const [month, setMonth] = useState(
    Object.keys(months).findLast((one) => one <= today()) ?? baseline.span.first.slice(0, 7),
  )
  const text = `${monthlyDigest(baseline, journal.state.get().progress, month)}\n\n${origin}/plan/${baseline.root}/progress`
  const footer = (
    <p className="row">
      <CopyButton text={text} /> {words.digestHint}
    </p>
  )
  return (
    <FormDialog title={words.digest} footer={footer} onClose={onClose}>
      <SelectField label={words.month} options={months} value={month} onChange={setMonth} />
      <p className="prewrap report-body" lang={baseline.lang}>
        {text}
      </p>
    </FormDialog>
  )
}

import { useMemo, useState } from 'react'
import { firstPlacement } from '#shared/plan/fields/fieldPlacement.ts'
import { isAdopted } from '#shared/record/visibility.ts'
import { copyContent } from '#shared/text/copyContent.ts'
import type { Me } from '#shared/wire/api.ts'
import type { NextYearSource } from '#shared/plugins/year/nextYear/draft.ts'
import { commonWords } from '../../../i18n/common.ts'
import { useLanguage } from '../../../i18n/language.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { nextPlanLabel } from '../../../i18n/nextPlan.ts'
import { isOnline } from '../../../lib/online.ts'
import { navigate } from '../../../lib/router.ts'
import { readPlanDoc } from '../../../sync/plans/copyPlan.ts'
import { createPlan } from '../../../sync/plans/createPlan.ts'
import { FormDialog } from '../../../ui/Dialog.tsx'
import { ErrorNote } from '../../../ui/ErrorNote.tsx'
import { Checkbox } from '../../../ui/Field.tsx'
import { useMe } from '../../../ui/useMe.ts'
import { useServerData } from '../../../ui/useServerData.ts'
import { loadYear } from '../progress/loadProgress.ts'
import { nextYearWords } from './messages.ts'
import type { ReuseProps } from '../../../features/reuse/props.ts'
import { useNextDraft } from './useNextDraft.tsx'

/** An amended plan is drafted from the version in force. `offered` are the year-end summary's priorities. */
async function loadSource(
  me: Me,
  { id, stage, isOnServer }: ReuseProps['plan'],
): Promise<NextYearSource & { offered: string[] }> {
  const year = isAdopted(stage) ? await loadYear(me.user.id, id) : null
  const progress = year?.progress ?? null
  const content = await readPlanDoc(me, progress?.baseline.current ?? id, isOnServer && isOnline(), (doc) =>
    copyContent(doc, ''),
  )
  const lines = (year?.summaryAnswers['year-end'].priorities ?? '').split('\n').map((line) => line.trim())
  return { ...content, progress, offered: [...new Set(lines)].filter(Boolean) }
}

export default function NextYearDialog(props: ReuseProps) {
  const me = useMe()
  const words = useMessages(nextYearWords)
  const language = useLanguage()
  const common = useMessages(commonWords)
  const { data: loaded, error, isLoading } = useServerData('source', () => loadSource(me, props.plan))
  const [ticked, setTicked] = useState<readonly string[]>([])
  const source = useMemo(
    () =>
      loaded ? { ...loaded, priorities: loaded.offered.filter((one) => ticked.includes(one)) } : undefined,
    [loaded, ticked],
  )
  const { draft, preview } = useNextDraft(source)
  const run = async (): Promise<void> => {
    if (!draft) return
    const { front, blocks, nodes, notes } = draft
    const placed = { ...front, fields: firstPlacement(front, blocks) }
    const { plan } = await createPlan(me, placed, blocks, nodes, { notes })
    navigate(`/plan/${plan}`)
  }
  return (
    <FormDialog
      help="nextYear"
      title={nextPlanLabel(props.plan.title, language)}
      action={{ label: words.create, run, disabled: !draft }}
      onClose={props.onClose}
    >
      <p>{words.intro}</p>
      {isLoading && <p className="soft">{common.loading}</p>}
      <ErrorNote error={error} />
      {preview}
      {source && source.offered.length > 0 && (
        <fieldset className="stack gap-1">
          <legend>{words.priorities}</legend>
          {source.offered.map((text) => (
            <Checkbox
              key={text}
              label={text}
              checked={ticked.includes(text)}
              onChange={(isOn) => setTicked(isOn ? [...ticked, text] : ticked.filter((one) => one !== text))}
            />
          ))}
        </fieldset>
      )}
      {source && !source.progress?.reports.length && <p className="soft">{words.noProgress}</p>}
    </FormDialog>
  )
}

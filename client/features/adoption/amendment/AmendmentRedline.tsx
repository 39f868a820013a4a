import { useMemo, useState } from 'react'
import type { PlanId } from '#shared/plan/ids.ts'
import { parseFrozen } from '#shared/record/adoption/frozen.ts'
import { redline, type RedlineVersion } from '#shared/record/adoption/redline.ts'
import { adoptionApi } from '#shared/wire/routes/adoption.ts'
import { call } from '../../../api/call.ts'
import { amendmentWords } from '../messages/amendment.ts'
import { commonWords } from '../../../i18n/common.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { fieldChanges } from '../../fieldChanges/fieldChanges.ts'
import { ChangeList } from '../../history/ChangeList.tsx'
import { ErrorNote } from '../../../ui/ErrorNote.tsx'
import { useServerData } from '../../../ui/useServerData.ts'
import { Checkbox } from '../../../ui/Field.tsx'

export function AmendmentRedline({ original, amended }: { original: PlanId; amended: RedlineVersion }) {
  const words = useMessages(amendmentWords)
  const common = useMessages(commonWords)
  const [showAll, setShowAll] = useState(false)
  const { data, error } = useServerData(original, async () =>
    parseFrozen((await call(adoptionApi.frozen, { params: { plan: original } })).canonical),
  )
  const changes = useMemo(() => data && redline(data, amended), [data, amended])
  const fieldsOf = useMemo(() => data && fieldChanges(data.plan, amended.plan), [data, amended])
  if (!changes || !fieldsOf)
    return error ? <ErrorNote error={error} /> : <p className="soft">{common.loading}</p>
  const changed = changes.filter(({ kind }) => kind !== 'same')
  if (changed.length === 0) return <p className="soft">{words.unchanged}</p>
  return (
    <div className="redline">
      <Checkbox label={words.whole} checked={showAll} onChange={setShowAll} />
      <ChangeList changes={showAll ? changes : changed} fieldsOf={fieldsOf} showAll />
    </div>
  )
}

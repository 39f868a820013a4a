import type { Finding } from '../../../../shared/plan/check.ts'
import { adoptionApi } from '../../../../shared/wire/routes/adoption.ts'
import { call } from '../../../api/call.ts'
import { findingWords } from '../../check/messages.ts'
import { useLanguage } from '../../../i18n/language.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { voteFormWords } from '../messages/voteForm.ts'
import { useServerData } from '../../../ui/useServerData.ts'
import { formatTime } from '../../../i18n/dates.ts'
import type { PlanProps } from '../steps.ts'
import { useMe } from '../../../ui/useMe.ts'
import { Button } from '../../../ui/Button.tsx'

const POLL_MS = 10_000

export function OpenFindings({ findings, onShow }: { findings: readonly Finding[]; onShow: () => void }) {
  const words = useMessages(voteFormWords)
  const { kinds } = useMessages(findingWords)
  if (findings.length === 0) return null
  return (
    <details>
      <summary className="text-warn">{words.findings(findings.length)}</summary>
      <ul>
        {[...new Set(findings.map(({ kind }) => kind))].map((kind) => (
          <li key={kind}>{kinds[kind](findings.filter((finding) => finding.kind === kind).length)}</li>
        ))}
      </ul>
      <Button onClick={onShow}>{words.settle}</Button>
    </details>
  )
}

/** When the other writers last synced: edits still on their devices miss the vote. */
export function WritersSync({ session: { plan } }: PlanProps) {
  const me = useMe()
  const words = useMessages(voteFormWords)
  const language = useLanguage()
  const { data = [] } = useServerData('writers', () => call(adoptionApi.writers, { params: { plan } }), {
    refreshInterval: POLL_MS,
  })
  const writers = data.filter(({ id }) => id !== me.user.id)
  const away = writers.filter(({ online }) => !online).length
  if (writers.length === 0) return null
  return (
    <details>
      <summary className={away > 0 ? 'text-warn' : undefined}>
        {away > 0 ? words.writersAway(away) : words.writersHere}
      </summary>
      {away > 0 && <p className="soft">{words.writersHint}</p>}
      <ul>
        {writers.map(({ id, name, online, syncedAt }) => (
          <li key={id}>
            {name} ·{' '}
            {online
              ? words.online
              : syncedAt === null
                ? words.neverSynced
                : words.syncedAt(formatTime(syncedAt, language))}
          </li>
        ))}
      </ul>
    </details>
  )
}

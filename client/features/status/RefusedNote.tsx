import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import { sourceOf } from '#shared/plan/blocks/sourceOf.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { commonWords } from '../../i18n/common.ts'
import { deviceWords } from './messages/device.ts'
import { useMessages } from '../../i18n/messages.ts'
import { refusals } from '../../i18n/refusals.ts'
import { syncWords } from '../../i18n/sync.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { newerWords } from './messages/newer.ts'
import { checkAbsence } from '../../sync/record/absence.ts'
import { knownPlans } from '../../sync/storage/deviceIndex.ts'
import { useMe } from '../../ui/useMe.ts'
import { useServerData } from '../../ui/useServerData.ts'
import { RescueButton } from './RescueButton.tsx'
import { saveAsFile } from '../../lib/saveAsFile.ts'
import { Button } from '../../ui/Button.tsx'
import { CopyButton } from '../../ui/CopyButton.tsx'
import { PageLink } from '../../ui/PageLink.tsx'
import { personWords } from '../account/messages.ts'

type RefusedNoteProps = {
  code: RefusalCode
  session: PlanSession
  /** Whose text it is, and the plan's title. */
  name: string
  title: string
}

/** Why nothing of this page reaches the server any more, and the ways to keep one's words. */
export function RefusedNote({ code, session, name, title }: RefusedNoteProps) {
  const words = useMessages(syncWords)
  const common = useMessages(commonWords)
  const sentences = useMessages(refusals)
  const device = useMessages(deviceWords)
  const person = useMessages(personWords)
  const fileName = `${common.noted(title, name)}.txt`
  const newer = useMessages(newerWords)
  const { user } = useMe()
  const { plan } = session
  const { data: cause } = useServerData(code === 'not-found' ? `absence ${plan}` : null, async () => {
    const cached = async () => (await knownPlans(user.id)).find((one) => one.plan === plan)?.absence
    return (await checkAbsence(user.id, plan).catch(cached)) ?? 'deleted'
  })

  const sentence =
    code === 'not-found'
      ? cause && (cause === 'deleted' ? words.planDeleted : newer[cause](title))
      : code === 'signed-out'
        ? words.notSignedIn(name)
        : sentences[code]
  const text = (): string => {
    const { front, blocks } = blocksOfDoc(session.doc)
    return sourceOf(front, blocks)
  }
  return (
    <div className="plan-banner plan-refused">
      <p role="alert">{sentence}</p>
      <CopyButton text={text} label={words.copyText} />
      <Button onClick={() => saveAsFile(fileName, text())}>{words.exportWork}</Button>
      <RescueButton label={device.viewText} fileName={fileName} getText={text} />
      {code === 'not-found' && <PageLink to="/device">{person.held}</PageLink>}
    </div>
  )
}

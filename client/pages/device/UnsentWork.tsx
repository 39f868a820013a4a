import type { ReactNode } from 'react'
import type { UserId } from '#shared/plan/ids.ts'
import { useMessages } from '../../i18n/messages.ts'
import { exportHolding, forgetPlan, type Holding } from '../../sync/holdings/holdings.ts'
import { unsentWords } from '../../sync/holdings/unsentWords.ts'
import { ConfirmButton } from '../../ui/ConfirmDialog.tsx'
import { CopyButton } from '../../ui/CopyButton.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { describeWork } from '../../ui/describeWork.ts'
import { unsentWorkWords } from './messages.ts'

export const UnsentLines = ({ lines }: { lines: readonly string[] }): ReactNode =>
  lines.length > 0 && (
    <blockquote className="prewrap unsent-words" tabIndex={0}>
      {lines.join('\n')}
    </blockquote>
  )

type UnsentWorkProps = { user: UserId; holding: Holding; onForgotten: () => void }

/** What only this device has of a plan: to read, to copy, or to give up. */
export function UnsentWork({ user, holding, onForgotten }: UnsentWorkProps): ReactNode {
  const words = useMessages(unsentWorkWords)
  const list = describeWork(holding.work)
  const { data: lines = [], error } = useServerData(list, async () =>
    unsentWords(user, await exportHolding(user, holding)),
  )
  return (
    <div className="stack gap-2 unsent-work">
      <p>{words.onlyHere(list)}</p>
      <UnsentLines lines={lines} />
      <ErrorNote error={error} />
      <div className="row">
        {lines.length > 0 && <CopyButton text={lines.join('\n')} label={words.copy} />}
        <ConfirmButton
          action={words.forget}
          title={words.forgetTitle}
          body={words.forgetBody(list)}
          onConfirm={() => forgetPlan(user, holding.plan).then(onForgotten)}
        />
      </div>
    </div>
  )
}

import { defaultAudience, mayWrite } from '#shared/record/permissions.ts'
import type { Role, Stage, ThreadAudience } from '#shared/record/roles.ts'
import { messages, useMessages } from '../i18n/messages.ts'
import { Checkbox } from './Field.tsx'

const audienceWords = messages({
  'zh-Hans': {
    internal: '内部',
    writers: '只有主席和委员看得到',
    members: '能打开这份计划的人都看得到，来宾除外',
    everyone: '能打开这份计划的人都看得到',
  },
  en: {
    internal: 'Internal',
    writers: 'Only the chair and members see it',
    members: 'All who can open the plan see it, except guests',
    everyone: 'All who can open the plan see it',
  },
})

/** Marks an internal thread. */
export function InternalMark() {
  const words = useMessages(audienceWords)
  return (
    <span className="panel-chip outlined" title={words.writers}>
      {words.internal}
    </span>
  )
}

/** Says who will read what is being written. */
export function AudienceLabel({ audience }: { audience: ThreadAudience }) {
  const words = useMessages(audienceWords)
  return audience === 'writers' ? (
    <span className="panel-chip" data-audience={audience}>
      {words.internal} · {words.writers}
    </span>
  ) : (
    <span className="hint" data-audience={audience}>
      {words[audience]}
    </span>
  )
}

type ChoiceProps = {
  role: Role
  stage: Stage
  value: ThreadAudience
  onChange: (audience: ThreadAudience) => void
}

/** The audience of a new thread. Writers choose whether it is internal; so does a former writer, to send it at all. */
export function AudienceChoice({ role, stage, value, onChange }: ChoiceProps) {
  const words = useMessages(audienceWords)
  const isWriter = mayWrite(role, 'draft')
  const isInternal = value === 'writers'
  return (
    <div className="row">
      {(isWriter || isInternal) && (
        <Checkbox
          label={words.internal}
          checked={isInternal}
          onChange={(on) => onChange(on ? 'writers' : isWriter ? 'everyone' : defaultAudience(role, stage))}
        />
      )}
      <span className={isInternal ? 'panel-chip' : 'hint'} data-audience={value} aria-live="polite">
        {words[value]}
      </span>
    </div>
  )
}

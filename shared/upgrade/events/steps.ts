import type { SubjectEventBody } from '#shared/record/subjects.ts'
import { withoutVerdicts } from './conflicts.ts'
import { HELD_REPEATS } from '../readings.ts'
import type { UpgradeStep } from '../step.ts'

/** The defaults of old events. They apply to the parsed body, so the hashed one stays as it is. */
export const EVENT_UPGRADES: readonly UpgradeStep<SubjectEventBody>[] = [
  {
    name: 'a report’s files are for all who see the plan',
    writtenUpTo: '0.2',
    up: (body) =>
      'content' in body && body.content.files?.length && !body.content.audience
        ? { ...body, content: { ...body.content, audience: 'everyone' } }
        : body,
  },
  {
    name: 'a closed year adds up work that was reported twice',
    writtenUpTo: '0.9',
    up: (body) =>
      body.kind === 'year-closed' && (body.reading ?? 0) < HELD_REPEATS
        ? { ...body, addsRepeats: true }
        : body,
  },
  {
    name: 'a conflict’s verdicts become typed decisions',
    writtenUpTo: '0.9',
    up(body) {
      if (body.kind !== 'conflict-opened') return body
      const conflict = withoutVerdicts(body.conflict)
      return conflict === body.conflict ? body : { ...body, conflict }
    },
  },
]

import type { UserId } from '#shared/plan/ids.ts'
import { Role } from '#shared/record/roles.ts'
import type { MemberRow } from '#shared/wire/api.ts'
import { commonWords } from '../../../i18n/common.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { voteFormWords } from '../messages/voteForm.ts'
import { Checkbox } from '../../../ui/Field.tsx'

type Props = {
  members: readonly MemberRow[]
  chosen: ReadonlySet<UserId>
  onChange: (chosen: ReadonlySet<UserId>) => void
}

/** Members by role. A role's checkbox ticks all of its people. */
export function PeoplePicker({ members, chosen, onChange }: Props) {
  const words = useMessages(voteFormWords)
  const common = useMessages(commonWords)
  const checkbox = (label: string, ids: readonly UserId[]) => (
    <Checkbox
      key={ids[0]}
      label={label}
      checked={ids.every((id) => chosen.has(id))}
      onChange={(checked) =>
        onChange(new Set(checked ? [...chosen, ...ids] : [...chosen].filter((id) => !ids.includes(id))))
      }
    />
  )
  return Role.options.map((role) => {
    const people = members.filter((member) => member.role === role)
    return (
      people.length > 0 && (
        <div key={role} className="people-picker" role="group" aria-label={common.role[role]}>
          <strong>
            {checkbox(
              common.role[role],
              people.map(({ id }) => id),
            )}
          </strong>
          <div className="row">
            {people.map(({ id, name, joinedAt, guest }) => {
              const note = guest ? words.guest : joinedAt === null && words.notJoined
              return checkbox(note ? common.noted(name, note) : name, [id])
            })}
          </div>
        </div>
      )
    )
  })
}

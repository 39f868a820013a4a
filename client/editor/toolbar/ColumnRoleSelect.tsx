import type { ColumnRole } from '../../../shared/plan/block.ts'
import { columnWords } from '../messages/columns.ts'
import { useMessages } from '../../i18n/messages.ts'

const ROLES = ['month', 'task', 'owner', 'amount', 'other'] as const
const roleOf = (value: string | undefined): ColumnRole => ROLES.find((role) => role === value) ?? 'other'

type Props = { value: ColumnRole | undefined; onChange: (role: ColumnRole) => void }

/** Chooses what a table's column is read as. */
export function ColumnRoleSelect({ value, onChange }: Props) {
  const { roles } = useMessages(columnWords)
  return (
    <select value={roleOf(value)} onChange={({ target }) => onChange(roleOf(target.value))}>
      {ROLES.map((role) => (
        <option key={role} value={role}>
          {roles[role]}
        </option>
      ))}
    </select>
  )
}

import type { ColumnRole } from '#shared/plan/blocks/block.ts'
import { columnWords } from '../messages/columns.ts'
import { useMessages } from '../../i18n/messages.ts'
import { optionsOf, SelectField } from '../../ui/Select.tsx'

const ROLES = ['month', 'task', 'owner', 'amount', 'other'] as const
const roleOf = (value: string | undefined): ColumnRole => ROLES.find((role) => role === value) ?? 'other'

type Props = {
  label: string
  value: ColumnRole | undefined
  onChange: (role: ColumnRole) => void
  onClose?: () => void
  finalFocus?: () => HTMLElement
}

/** Chooses what a table's column is read as. */
export function ColumnRoleSelect({ value, ...select }: Props) {
  const { roles } = useMessages(columnWords)
  return <SelectField {...select} options={optionsOf(ROLES, (role) => roles[role])} value={roleOf(value)} />
}

import { useEffect, useEffectEvent } from 'react'
import { watchOwners } from '../../editor/input/watchOwners.ts'
import { useMe } from '../../ui/useMe.ts'
import { useMemberNames } from '../../ui/useNames.ts'
import type { PlanScreen } from './usePlanScreen.ts'

/** Gives the lines that she types or pastes the owners whom they name. */
export function useTypedOwners({ editor, editable, session: { journal } }: PlanScreen): void {
  const [people, { user }] = [useMemberNames(journal, editable), useMe()]
  const roster = useEffectEvent(() => ({ people, author: user.name }))
  useEffect(() => (editor && editable ? watchOwners(editor, () => roster()) : undefined), [editor, editable])
}

import { useEffect, useEffectEvent } from 'react'
import { watchLeftLines } from '../../editor/input/watchLeftLines.ts'
import { useMe } from '../../ui/useMe.ts'
import { useMemberNames } from '../../ui/useNames.ts'
import type { PlanScreen } from './usePlanScreen.ts'

/** Decides the older lines that she edits, and gives her lines the owners whom they name. */
export function useLeftLines({ editor, editable, session: { journal } }: PlanScreen): void {
  const [people, { user }] = [useMemberNames(journal, editable), useMe()]
  const roster = useEffectEvent(() => ({ people, author: user.name }))
  useEffect(
    () => (editor && editable ? watchLeftLines(editor, () => roster()) : undefined),
    [editor, editable],
  )
}

import { useEffect } from 'react'
import { warnOnLeave } from '../lib/warnOnLeave.ts'

/** Has the browser ask before the tab closes or reloads, while something is only in memory. */
export function useLeaveWarning(isOn: boolean): void {
  useEffect(() => (isOn ? warnOnLeave(() => true) : undefined), [isOn])
}

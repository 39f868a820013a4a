import { lazyPart } from '../lazy.tsx'
import type { ClientPlugin } from '../types.ts'

export const robots: ClientPlugin = {
  slots: {
    committeeSettings: lazyPart(() => import('./RobotSection.tsx')),
    inboxEnd: lazyPart(() => import('./ReminderRows.tsx')),
  },
}

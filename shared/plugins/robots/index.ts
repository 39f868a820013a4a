import type { SharedPlugin } from '../types.ts'
import { reminderApi } from './routes.ts'

export const robots: SharedPlugin = { routes: { reminders: reminderApi } }

import type { SharedPlugin } from '../types.ts'
import { calendarApi } from './routes/calendars.ts'
import { progressApi } from './routes/progress.ts'

export const year: SharedPlugin = { routes: { calendars: calendarApi, progress: progressApi } }

import { createContext } from 'react'
import type { Finding } from '#shared/plan/check/check.ts'

/** Where the open summary differs from the reports, and what they lack. The text alone cannot tell. */
export const ReportFindingsContext = createContext<readonly Finding[]>([])

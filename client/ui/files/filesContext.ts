import { createContext } from 'react'
import type { PlanFiles } from '../../sync/files/planFiles.ts'

/** The open plan's files. */
export const FilesContext = createContext<PlanFiles | null>(null)

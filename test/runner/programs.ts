/** Which system programs a test file needs. */
import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { source } from '../harness/programs.ts'
import { ALL_PROGRAMS, type ProgramName } from '../system.ts'

/** The program that every test of a project needs. */
export const PROJECT_PROGRAMS: Record<string, ProgramName> = {
  browser: 'chromium',
  component: 'chromium',
  install: 'git',
}

const RELATIVE_IMPORT = /^(?:import|export) (?!type )[^']*?from '(\.[^']+)'/gmu
const LOOKUP = /\b(?:has|find)Program\('(\w+)'\)/gu

/** The programs that these files, or the test code that they import, look up by name. */
export function programsUsedBy(files: readonly string[]): ProgramName[] {
  const reached = new Set(files)
  const names = new Set<string>()
  for (const file of reached) {
    const code = readFileSync(file, 'utf8')
    for (const [, name = ''] of code.matchAll(LOOKUP)) names.add(name)
    for (const [, path = ''] of code.matchAll(RELATIVE_IMPORT)) {
      const imported = join(dirname(file), path)
      if (imported.startsWith(source('test')) && existsSync(imported)) reached.add(imported)
    }
  }
  return ALL_PROGRAMS.filter((name) => names.has(name))
}

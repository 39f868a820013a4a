/**
 * Divides the tests between CI and the soak by a mark in their titles. `[soak]` leaves a test to the soak.
 * `[variant %$]`, in which vitest numbers the rows of a `test.each`, leaves it every row but the first.
 */
import { globSync, readFileSync } from 'node:fs'
import { source } from '../harness/programs.ts'

/** The values of GONGNI_TEST_SHARE. Without that variable, both shares run. */
export type Share = 'ci' | 'soak'

export const shareOf = (title: string): Share =>
  /\[(soak|variant (?!1\])\d+)\]/u.test(title) ? 'soak' : 'ci'

export const hasMarks = (file: string): boolean => /\[(soak|variant %\$)\]/u.test(readFileSync(file, 'utf8'))

/** The files that leave tests to the soak, named as in its items. */
export const markedFiles = (): string[] =>
  globSync('**/*.test.ts', { cwd: source('test') })
    .filter((file) => hasMarks(source(`test/${file}`)))
    .map((file) => file.replaceAll('\\', '/').replace('.test.ts', ''))

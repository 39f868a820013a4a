/** The command line as an operator runs it, in a process of its own. */
import { execFile } from 'node:child_process'
import { program } from './programs.ts'

const CLI = program('server/cli/gongni.ts')

export type Said = { code: number; out: string; err: string }

/** Runs `gongni WORDS…` to its end. */
export const gongni = (...words: string[]): Promise<Said> => gongniWith({}, ...words)

export function gongniWith(settings: Record<string, string>, ...words: string[]): Promise<Said> {
  const env = { ...process.env, DATABASE_URL: '', REDIS_URL: '', ...settings }
  return new Promise((resolve) => {
    execFile(process.execPath, [CLI, ...words], { env }, (error, out, err) => {
      resolve({ code: error === null ? 0 : Number(error.code), out, err })
    })
  })
}

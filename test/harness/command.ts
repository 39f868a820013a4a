import { execFile } from 'node:child_process'
import { program } from './programs.ts'

const CLI = program('server/cli/gongni.ts')

export type CommandResult = { code: number; out: string; err: string }

/** Runs `gongni WORDS…` in its own process. */
export const gongni = (...words: string[]): Promise<CommandResult> => gongniWith({}, ...words)

export function gongniWith(settings: Record<string, string>, ...words: string[]): Promise<CommandResult> {
  const env = { ...process.env, DATABASE_URL: '', REDIS_URL: '', ...settings }
  return new Promise((resolve) => {
    execFile(process.execPath, [CLI, ...words], { env }, (error, out, err) => {
      resolve({ code: error === null ? 0 : Number(error.code), out, err })
    })
  })
}

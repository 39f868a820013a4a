import { vi } from 'vitest'
import type { CommandResult } from './command.ts'

/** Runs one of the commands in server/cli in this process, which saves starting one. Calls must not overlap. */
export async function runCommand(
  command: (args: readonly string[]) => number | Promise<number>,
  ...args: string[]
): Promise<CommandResult> {
  const output = { out: '', err: '' }
  const spies = [
    vi.spyOn(console, 'log').mockImplementation((line) => (output.out += `${line}\n`)),
    vi.spyOn(console, 'error').mockImplementation((line) => (output.err += `${line}\n`)),
  ]
  try {
    const code = await command(args)
    return { code, ...output }
  } finally {
    for (const spy of spies) spy.mockRestore()
  }
}

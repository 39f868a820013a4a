import { createWriteStream, existsSync, writeFileSync } from 'node:fs'
import { pipeline } from 'node:stream/promises'
import { errorMessage } from '../lib/errors.ts'
import { tr } from '../lib/locale.ts'
import { CliError, cliError } from './command.ts'

/** The default name never overwrites a file. */
function pathOf(out: string | undefined, defaultName: string): string {
  if (out === undefined && existsSync(defaultName))
    throw cliError(
      `${defaultName} 已存在。请用 -o 指定输出文件。`,
      `${defaultName} already exists. Name the output file with -o.`,
    )
  return out ?? defaultName
}

const cannotWrite = (path: string, cause: unknown): CliError =>
  new CliError(tr(`无法写入 ${path}：`, `Cannot write ${path}: `) + errorMessage(cause))

/** Writes to `-o`'s file and prints its path, or to stdout for `-`. */
export function writeOutput(
  out: string | undefined,
  defaultName: string,
  content: string | Uint8Array,
): void {
  if (out === '-') return void process.stdout.write(content)
  const path = pathOf(out, defaultName)
  try {
    writeFileSync(path, content)
  } catch (cause) {
    throw cannotWrite(path, cause)
  }
  console.log(path)
}

/** The same for content that is too large to hold. */
export async function streamOutput(
  out: string | undefined,
  defaultName: string,
  chunks: AsyncIterable<Uint8Array>,
): Promise<void> {
  if (out === '-') return pipeline(chunks, process.stdout, { end: false })
  const path = pathOf(out, defaultName)
  await pipeline(chunks, createWriteStream(path)).catch((cause: unknown) => {
    throw cannotWrite(path, cause)
  })
  console.log(path)
}

import { createInterface } from 'node:readline'

export type Terminal = { input: NodeJS.ReadableStream & { isTTY?: boolean }; output: NodeJS.WritableStream }

/** Asks a question. Ctrl-C and the end of input mean no. */
export async function confirms(
  question: string,
  terminal: Terminal = { input: process.stdin, output: process.stderr },
): Promise<boolean> {
  const lines = createInterface(terminal)
  const answer = await new Promise<string>((resolve) => {
    lines.once('close', () => resolve(''))
    lines.question(question, resolve)
  }).finally(() => lines.close())
  return /^(y|yes|是)$/i.test(answer.normalize('NFKC').trim())
}

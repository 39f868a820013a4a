import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { expect, onTestFinished } from 'vitest'
import { source } from './programs.ts'

/** `stop` sends Ctrl-C, and returns the exit code and what was printed to stderr. */
type Demo = {
  url: string
  closed: Promise<unknown>
  stop: () => Promise<{ code: number | null; errors: string }>
}

/** Runs a command that starts the demo, and waits for its address. */
export async function startDemo([command = '', ...args]: string[], env: NodeJS.ProcessEnv): Promise<Demo> {
  const child = spawn(command, args, { cwd: source('.'), env: { ...process.env, ...env } })
  let errors = ''
  child.stderr.on('data', (bytes: Buffer) => (errors += bytes.toString()))
  const closed = once(child, 'close')
  const stop: Demo['stop'] = async () => {
    child.kill('SIGINT')
    await closed
    return { code: child.exitCode, errors }
  }
  onTestFinished(async () => {
    await stop()
  })
  for await (const line of createInterface({ input: child.stdout })) {
    const url = /Gongni: (http:\S+)/u.exec(line)?.[1]
    if (url !== undefined) return { url, closed, stop }
  }
  throw new Error(`the demo did not start: ${(await stop()).errors}`)
}

const textAt = async (address: string): Promise<string> => (await fetch(address)).text()

/** Checks a packaged demo without a browser, ends it as its page does, and returns its address. */
export async function expectDemoToRun(command: string[], env: NodeJS.ProcessEnv): Promise<string> {
  const { url, closed, stop } = await startDemo(command, { ...env, GONGNI_LANG: 'zh' })
  try {
    const frame = /<iframe[^>]+src="([^"]+)"/u.exec(await textAt(url))?.[1] ?? ''
    expect(await textAt(frame)).toContain('/demo.js')
    expect(await textAt(new URL('/api/me', frame).href)).toContain('林晓岚')
    expect(await textAt(`${url}/state`)).toContain('"hasGoal":false')
  } finally {
    // A signal would end only the download's shell script.
    await fetch(`${url}/end`, { method: 'POST', headers: { origin: url } })
  }
  await closed
  expect(await stop()).toEqual({ code: 0, errors: '' })
  return url
}

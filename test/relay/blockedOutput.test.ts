import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, constants, openSync, readSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { MAX_BACKLOG_BYTES, QueuedOutput } from '../../server/lib/log/output.ts'
import { freePort } from '../harness/daemon.ts'
import { program } from '../harness/programs.ts'
import { tempFolder } from '../harness/tempFolder.ts'

/** Runs `step` until a non-blocking pipe refuses it. */
function untilRefused(step: () => void): void {
  expect(() => {
    for (;;) step()
  }).toThrow('EAGAIN')
}

/** A full pipe, on which a write blocks as it does on a console with a selection. */
function fullPipe(): { fd: number; drain: () => string } {
  const path = join(tempFolder(), 'pipe')
  execFileSync('mkfifo', [path])
  const own = openSync(path, constants.O_RDWR | constants.O_NONBLOCK)
  const fd = openSync(path, 'w')
  onTestFinished(() => [own, fd].forEach((one) => closeSync(one)))
  untilRefused(() => writeSync(own, ' '.repeat(4_096)))
  const buffer = Buffer.alloc(65_536)
  let text = ''
  const drain = (): string => {
    untilRefused(() => (text += buffer.toString('utf8', 0, readSync(own, buffer))))
    return text
  }
  return { fd, drain }
}

test('the server answers while its output is blocked, and prints everything afterwards', async () => {
  const { fd, drain } = fullPipe()
  const port = await freePort()
  const args = [program('server/main.ts'), '--port', String(port), '--data', tempFolder()]
  // A shell's redirection, so that the descriptors block.
  const server = spawn('sh', ['-c', 'exec "$0" "$@" >&3 2>&3', process.execPath, ...args], {
    stdio: ['ignore', 'ignore', 'ignore', fd],
    env: { ...process.env, GONGNI_ENV_FILE: '', GONGNI_LOG_LEVEL: 'info' },
  })
  onTestFinished(() => void server.kill('SIGKILL'))
  const status = async (path: string) => (await fetch(`http://127.0.0.1:${port}${path}`)).status
  await expect.poll(() => status('/healthz')).toBe(200)
  for (let count = 0; count < 20; count += 1) expect(await status('/api/me')).toBe(401)
  expect(await status('/healthz')).toBe(200)

  await expect.poll(drain).toContain(`Gongni: http://127.0.0.1:${port}`)
  await expect.poll(drain).toContain('signed-out')
  server.kill('SIGTERM')
  expect(await once(server, 'exit')).toEqual([0, null])
  expect(drain()).toContain('"stopped"')
})

test('a blocked output keeps a bounded backlog, and then says how many lines it dropped', async () => {
  const { fd, drain } = fullPipe()
  const output = new QueuedOutput(fd)
  const line = `${'x'.repeat(1_023)}\n`
  for (let count = 0; count < MAX_BACKLOG_BYTES / line.length + 500; count += 1) output.write(line)
  expect(output.backlogBytes).toBe(MAX_BACKLOG_BYTES)
  await expect.poll(drain, { interval: 1 }).toContain('"dropped":500')
})

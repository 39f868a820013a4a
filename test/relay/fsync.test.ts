import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { openRaw } from '../harness/rawClient.ts'
import { foundCommittee, Server } from '../harness/relayProcess.ts'
import { findProgram } from '../system.ts'

const STRACE = findProgram('strace')
/** Whether strace is installed and permitted. */
const canTrace = STRACE !== '' && spawnSync(STRACE, ['-o', '/dev/null', 'true']).status === 0

const CALLS = 'pwrite64,fdatasync,fsync,write,writev,sendto,sendmsg'
const UPDATES = 20

const wordsOf = (nth: number): string => `WORDS-${nth}-END`

/** Bytes as strace prints them. */
const printed = (bytes: Uint8Array): string =>
  [...bytes].map((byte) => `\\x${byte.toString(16).padStart(2, '0')}`).join('')

/** The index of the last line before `end` that matches. */
const lastBefore = (lines: readonly string[], end: number, call: RegExp): number =>
  lines.findLastIndex((line, at) => at < end && call.test(line))

test.skipIf(!canTrace)(
  '[W1][P1][P2] an update is fsynced before it is acknowledged or broadcast (needs strace)',
  async () => {
    const server = new Server()
    onTestFinished(() => server.remove())
    const trace = join(server.data, 'trace')
    // With -D the server stays our direct child, so signals reach it.
    server.wrapper = [STRACE, '-D', '-f', '-y', '-xx', '-s', '9000', '-o', trace, '-e', `trace=${CALLS}`]
    await server.start()
    const chair = await foundCommittee(server)
    const member = await chair.bring('member', '李老师')
    const plan = await chair.createPlan(SCHOOL_YEAR)
    const [writer, reader] = await Promise.all([openRaw(member, plan), openRaw(chair, plan)])
    for (let nth = 0; nth < UPDATES; nth++) {
      writer.type(wordsOf(nth))
      await writer.until(() => writer.acked === writer.sent)
      await reader.until(() => reader.text().includes(wordsOf(nth)))
    }
    await server.stop()

    // ws sends a frame's header and payload as two buffers of one writev: join them.
    const lines = readFileSync(trace, 'utf8')
      .replaceAll(/", iov_len=\d+\}, \{iov_base="/g, '')
      .split('\n')
    const file = String.raw`\d+<[^>]*`
    // Names are printed as bytes too.
    const wal = printed(Buffer.from('-wal')).replaceAll('\\', '\\\\')
    const written = new RegExp(`pwrite64\\(${file}${wal}>`)
    // A call that another thread interrupts ends on a "resumed" line.
    const synced = new RegExp(`(fdatasync|fsync)(\\(${file}${wal}>\\)| resumed>\\)) += 0`)
    const sent = /(write|writev|sendto|sendmsg)\(\d+<[^>]*>/
    for (let nth = 0; nth < UPDATES; nth++) {
      const words = printed(Buffer.from(wordsOf(nth)))
      const stored = lines.findIndex((line) => written.test(line) && line.includes(words))
      const broadcast = lines.findIndex(
        (line) => !written.test(line) && sent.test(line) && line.includes(words),
      )
      // WebSocket header, message type, frame count and log position.
      const ack = printed(Uint8Array.of(0x82, 3, 100, nth + 2, nth + 2))
      const acked = lines.findIndex((line) => sent.test(line) && line.includes(ack))
      expect(stored).toBeGreaterThan(0)
      for (const at of [broadcast, acked]) {
        expect(at).toBeGreaterThan(stored)
        expect(lastBefore(lines, at, synced)).toBeGreaterThan(lastBefore(lines, at, written))
      }
    }
  },
)

import { cpSync, readFileSync, rmSync, truncateSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { prepareArrival } from '../../server/features/move/arrival.ts'
import { readOrigin } from '../../server/store/backup/ownership.ts'
import { databaseFile } from '../../server/store/sqlite/connection.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { freePort } from '../harness/daemon.ts'
import { OfficeServer } from '../harness/office.ts'
import { openClosed, openRaw } from '../harness/rawClient.ts'
import { foundCommittee, Person, type Server } from '../harness/relayProcess.ts'
import { canMount, SmallDisk } from '../harness/smallDisk.ts'
import { tempFolder } from '../harness/tempFolder.ts'
import { startTestServer, textFor } from '../harness/testServer.ts'

async function setUp() {
  const { server: office, chair, member } = await startTestServer()
  const port = await freePort()
  const home = new OfficeServer('home.test', port)
  onTestFinished(() => Promise.all([office.remove(), home.remove()]).then(() => undefined))
  const url = `http://home.test:${port}`
  return {
    office,
    home,
    chair,
    member,
    url,
    plan: await chair.createPlan(SCHOOL_YEAR),
    declare: (to = url) => chair.request('PUT', '/committee/move', { to }),
    callOff: () => chair.request('DELETE', '/committee/move'),
    prepare: (from: string) => prepareArrival({ from, data: home.data, url }),
  }
}

function copyOf({ data }: Server): string {
  const copy = tempFolder()
  cpSync(data, copy, { recursive: true })
  return copy
}

async function write(person: Person, plan: Parameters<typeof openRaw>[1], words: string): Promise<void> {
  const client = await openRaw(person, plan)
  client.type(words)
  await client.until(() => client.acked === client.sent)
  client.close()
}

test('[O10] every word that was acknowledged while the chair declared the move arrives, though the office PC lost power', async () => {
  const { office, home, member, plan, declare, prepare } = await setUp()
  const writer = await openRaw(member, plan)
  const sentAs: number[] = []
  let declared: Promise<Response> | undefined
  while (writer.closed === null) {
    writer.type(`第${sentAs.length}句。`)
    sentAs.push(writer.sent)
    if (sentAs.length === 20) declared = declare()
    await writer.until(() => writer.acked >= writer.sent - 2 || writer.closed !== null)
  }
  expect((await declared)?.status).toBe(200)
  expect([writer.closed, writer.refused]).toEqual([1013, []])
  await office.stop('SIGKILL')
  await (await prepare(copyOf(office))).take()
  await home.start()
  expect((await new Person(home, member.cookie, member.me).request('GET', '/me')).status).toBe(401)
  await office.start()
  const there = await member.arriveAt(home)
  const text = await textFor(there, plan)
  for (const [index, sent] of sentAs.entries())
    if (sent <= writer.acked) expect(text).toContain(`第${index}句。`)

  // The rest follows from her copy, and the old server still turns it away after its restart.
  const arrived = await openRaw(there, plan, { doc: writer.doc })
  await arrived.until(() => arrived.acked === arrived.sent)
  expect(await textFor(there, plan)).toContain(`第${sentAs.length - 1}句。`)
  arrived.close()
  expect((await openClosed(member, plan)).closed).toBe(1013)
  expect((await openClosed(member, plan, { subprotocol: null })).closed).toBe(4410)
})

test('[O10] a copy that may lack saved words is refused with the remedy', async () => {
  const { office, declare, prepare } = await setUp()
  await expect(prepare(tempFolder())).rejects.toThrow('gongni.sqlite')
  await expect(prepare(copyOf(office))).rejects.toThrow(/还没有宣布搬家|is not moving/u)
  await declare('https://other.example.org')
  await expect(prepare(copyOf(office))).rejects.toThrow('https://other.example.org')
  await declare()
  await office.stop()
  const cutOff = copyOf(office)
  truncateSync(databaseFile(cutOff), 40_000)
  await expect(prepare(cutOff)).rejects.toThrow(/重新复制|copy its whole data folder again/u)
  const parent = tempFolder()
  cpSync(office.data, join(parent, 'data'), { recursive: true })
  const before = readFileSync(databaseFile(join(parent, 'data')))
  expect((await prepare(parent)).summary).toContain('青杨路小学工会委员会')
  expect(readFileSync(databaseFile(join(parent, 'data'))).equals(before)).toBe(true)
})

test('[soak][O10] a move can be called off after the copy and made again, until somebody has written at the new address', async () => {
  const { office, home, member, plan, declare, callOff, prepare } = await setUp()
  const move = async (): Promise<string> => {
    await declare()
    await office.stop()
    const copy = copyOf(office)
    await office.start()
    return copy
  }
  await (await prepare(await move())).take()
  await home.start()
  await callOff()
  await write(member, plan, '取消后写的')

  const second = await move()
  await expect((await prepare(second)).take()).rejects.toThrow(/正在使用|is in use/u)
  await home.stop()
  await (await prepare(second)).take()
  await home.start()
  const there = await member.arriveAt(home)
  await write(there, plan, '在家写的')

  await home.stop()
  await (await prepare(second)).take()
  await callOff()
  await expect(prepare(await move())).rejects.toThrow('gongni restore')
  await home.start()
  expect(await textFor(there, plan)).toMatch(/取消后写的.*在家写的/u)
})

test('[soak][O10] each arrival has an epoch of its own, so browsers set aside what they wrote in an abandoned move', async () => {
  const { office, home, declare, callOff, url } = await setUp()
  const arrive = async (): Promise<string> => {
    await declare()
    await office.stop()
    await (await prepareArrival({ from: office.data, data: home.data, url })).take()
    await Promise.all([office.start(), home.start()])
    await home.stop()
    return readOrigin(databaseFile(home.data)).epoch
  }
  const abandoned = await arrive()
  await callOff()
  rmSync(home.data, { recursive: true })
  const epoch = await arrive()
  expect(epoch).not.toBe(abandoned)
  await home.start()
  expect(await (await fetch(`${home.url}/api/server`)).json()).toMatchObject({ epoch })
})

test('[O10] a new server that has only been started takes the data, but not once a committee was founded there', async () => {
  const { office, home, declare, prepare } = await setUp()
  await home.start()
  await declare()
  await office.stop()
  expect((await prepare(office.data)).summary).toContain(office.data)
  await foundCommittee(home)
  await expect(prepare(office.data)).rejects.toThrow('gongni restore')
})

test.runIf(canMount)('a full disk is named, and the move works once there is room', async () => {
  const { office, url, declare } = await setUp()
  await declare()
  await office.stop()
  const data = tempFolder()
  const disk = new SmallDisk(data, '8m')
  onTestFinished(() => disk.remove())
  const { take } = await prepareArrival({ from: office.data, data, url })
  disk.fill()
  await expect(take()).rejects.toThrow(`${data} 所在的磁盘满了`)
  disk.empty()
  await take()
  expect(readFileSync(databaseFile(data))).not.toHaveLength(0)
})

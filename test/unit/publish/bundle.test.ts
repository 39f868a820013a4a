import { createHash, createPublicKey, verify } from 'node:crypto'
import { expect, test } from 'vitest'
import { generatePrivateKey, publicKeyOf, signText } from '../../../server/store/adoption/ed25519.ts'
import { type BundleContent, encodeLine, writeBundle } from '#shared/documents/bundle/format.ts'
import { reportVerdict } from '#shared/documents/bundle/report.ts'
import { type Expected, verifyBundle } from '#shared/documents/bundle/verify.ts'
import { checkCodeOf } from '#shared/record/adoption/code.ts'
import { sealText } from '#shared/record/adoption/seal.ts'
import { RawEvent } from '#shared/record/events.ts'
import { canonical, stamp } from '#shared/record/journal.ts'
import { adopt, post } from '../../harness/adoption.ts'
import { TestApp } from '../../harness/testApp.ts'

const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex')
const check = (file: string | string[], expected?: Expected) =>
  verifyBundle(Buffer.from([file].flat().join('')), expected)

/** Lines: 1 header, 2 text, 3 an erased comment, 4 its erasure, 5 adoption, 6 publication, 7 objection, 8 seal, 9 end. */
async function bundled() {
  const app = new TestApp()
  const { chair, reader, plan } = await app.committee()
  const get = (cookie = reader.cookie) =>
    app.hono.request(`/api/plans/${plan}/bundle`, { headers: { cookie } }, {})
  await post(chair, plan, { kind: 'erase', event: await chair.comment(plan, '写错了') })
  expect((await get(chair.cookie)).status).toBe(404)
  const { fingerprint } = await adopt(chair, plan)
  await post(chair, plan, { kind: 'published', closesAt: app.clock + 1000, utcOffset: 480 })
  await post(reader, plan, { kind: 'objection', text: '经费不足' })
  const file = await (await get()).text()
  const verdict = await check(file)
  if (!verdict.ok) throw new Error(verdict.fault)
  const { bundle } = verdict
  return {
    get,
    file,
    lines: file.split(/(?<=\n)/u),
    bundle,
    code: checkCodeOf(fingerprint),
    key: bundle.seal.key,
  }
}

function rechain(lines: string[]): string[] {
  let previous = ''
  return lines.map((text) => {
    const { type, data } = JSON.parse(text)
    const { check, line } = encodeLine(previous, type, data)
    previous = check
    return line
  })
}

/** Replaces a string, then recomputes every hash and signs with a new key. */
function resign(original: BundleContent, from: string, to: string): Promise<string> {
  const json = JSON.stringify(original).replaceAll(from, to)
  const fingerprint = sha256(canonical(JSON.parse(json).text))
  const content: BundleContent = JSON.parse(json.replaceAll(original.seal.fingerprint, fingerprint))
  const events: RawEvent[] = []
  for (const event of content.events) {
    const restamped = stamp(`plan:${content.seal.plan}`, events.at(-1) ?? null, event, 'salt', sha256)
    events.push(event.body === null ? event : RawEvent.parse(restamped))
  }
  const secret = generatePrivateKey()
  const seal = { ...content.seal, head: events[content.seal.seq - 1]?.hash ?? '', key: publicKeyOf(secret) }
  seal.signature = signText(secret, sealText(seal))
  return writeBundle({ header: content.header, text: content.text, events, seal }, (text) =>
    signText(secret, text),
  )
}

test('a bundle needs a session, is reproducible and follows the documented format', async () => {
  const { get, file, lines, key } = await bundled()
  expect((await get('')).status).toBe(401)
  expect(await (await get()).text()).toBe(file)
  expect(file).not.toContain('写错了')
  const checks = ['']
  for (const line of lines)
    checks.push(sha256(`${checks.at(-1)}\n${line.replace(/"check":"\w+",/u, '').trimEnd()}`))
  expect(lines.map((line) => JSON.parse(line).check)).toEqual(checks.slice(1))
  const x = Buffer.from(key, 'hex').toString('base64url')
  const publicKey = createPublicKey({ format: 'jwk', key: { kty: 'OKP', crv: 'Ed25519', x } })
  const signature = Buffer.from(JSON.parse(lines.at(-1) ?? '').data.signature, 'hex')
  expect(verify(null, Buffer.from(`gongni-bundle\n${checks.at(-2)}`), publicKey, signature)).toBe(true)
})

test('[V8] flips, drops, swaps, repeats and truncation are reported at the first altered line', async () => {
  const { file, lines } = await bundled()
  expect(lines).toHaveLength(9)
  let start = 0
  for (const [index, text] of lines.entries()) {
    const fault = { ok: false, line: index + 1 }
    const end = start + Buffer.byteLength(text)
    for (let at = end - 1; at >= start; at -= 17) {
      const bytes = Buffer.from(file)
      expect(await verifyBundle(bytes.subarray(0, at))).toMatchObject(fault)
      bytes.writeUInt8(bytes.readUInt8(at) ^ (1 << (at % 8)), at)
      expect(await verifyBundle(bytes)).toMatchObject(fault)
    }
    start = end
    expect(await check(lines.slice(0, index))).toMatchObject(fault)
    expect(await check(lines.toSpliced(index, 1))).toMatchObject(fault)
    expect(await check(lines.with(index, ` ${text}`))).toMatchObject(fault)
    expect(await check(lines.toSpliced(index, 0, text))).toMatchObject({ ok: false, line: index + 2 })
    const next = lines[index + 1]
    if (next) expect(await check(lines.toSpliced(index, 2, next, text))).toMatchObject(fault)
  }
})

test('[V8] recomputing the line checks hides no change', async () => {
  const { lines, key } = await bundled()
  const replaced = (from: string, to: string) =>
    check(rechain(lines.map((line) => line.replaceAll(from, to))))
  expect(await replaced('6个', '9个')).toMatchObject({ fault: 'altered', line: 2 })
  expect(await replaced('2026-01-08', '2026-01-07')).toMatchObject({ fault: 'altered', line: 5 })
  expect(await replaced(key, 'f'.repeat(64))).toMatchObject({ fault: 'signature', line: 8 })
  expect(await replaced('赵强', '钱强')).toMatchObject({ fault: 'signature', line: 9 })
  expect(await replaced('"version":4', '"version":5')).toMatchObject({ fault: 'newer', line: 1 })
  expect(await check(rechain(lines.toSpliced(6, 1)))).toMatchObject({ fault: 'signature', line: 8 })
})

test('[V8] after re-signing, the code exposes another text, and only the key exposes another record', async () => {
  const { bundle, code, key } = await bundled()
  const otherText = await resign(bundle, '6个', '9个')
  expect(await check(otherText)).toMatchObject({ ok: true })
  expect(await check(otherText, { code })).toMatchObject({ fault: 'wrong-code' })
  expect(await check(otherText, { key })).toMatchObject({ fault: 'wrong-key' })
  const otherDate = await resign(bundle, '2026-01-08', '2026-01-07')
  expect(await check(otherDate, { code })).toMatchObject({ ok: true, keyChecked: false })
  expect(await check(otherDate, { code, key })).toMatchObject({ fault: 'wrong-key' })
  expect(await check(await resign(bundle, '"yes":5', '"yes":1'))).toMatchObject({ fault: 'not-adopted' })
})

test('the report claims only what was checked', async () => {
  const { file, code, key } = await bundled()
  const report = async (expected: Expected) => reportVerdict(await check(file, expected), 'en').join('\n')
  expect(await report({})).toContain(key)
  expect(await report({})).not.toMatch(/matches|adopted|January/u)
  expect(await report({ code: code.toLowerCase() })).toContain('votes and names are unconfirmed')
  expect(await report({ code })).not.toContain('January')
  expect(await report({ key: key.toUpperCase().replace(/.{8}/gu, '$& ') })).toContain('8 January 2026')
  for (const partial of [{ code: '' }, { code: code.slice(0, 9) }, { key: '' }, { key: key.slice(0, 8) }])
    expect(await report(partial)).toContain('does not match')
})

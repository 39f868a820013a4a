/** Writes with only their required fields on e98e80d's data. Each is read back, since a default may show only then. */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { source } from '../programs.ts'
import type { ProbeClient, Reply } from './client.ts'
import { probePapers } from './reads.ts'

/** A title and one item, as e98e80d's client encoded them. */
const FIRST_UPDATE =
  'AQ/s79/ACAAoAQVmcm9udAludW1iZXJpbmcBdyZbIuS4gOOAgSIsIu+8iOS4gO+8iSIsIjEuICIsIu+8iDHvvIkiXQcBBGJvZHkDB2hlYWRpbmcHAOzv38AIAQYEAOzv38AIAhnlt6XkvJoyMDI35bm05bel5L2c6K6h5YiSKADs79/ACAECaWQBdwJ0MSgA7O/fwAgBBWxldmVsAX0AKADs79/ACAEGbnVtYmVyAXcAh+zv38AIAQMLbW9udGhseUl0ZW0HAOzv38AIEQYEAOzv38AIEhLkuL7lip7kuabnlLvlsZXjgIIoAOzv38AIEQJpZAF3AnQyKADs79/ACBEGbW9udGhzAXcBMygA7O/fwAgRDG1vbnRoSGVhZGluZwF3DeS4ieaciOS7ve+8mgooAOzv38AIEQRsZWFkAXcCCgooAOzv38AIEQR0YWlsAXcBCgA='

const idOf = (name: string): string => createHash('md5').update(name).digest('base64url')

const commentOn = (block: string, text: string): object => ({
  kind: 'comment',
  anchor: { block, from: null, to: null, quote: '', before: '', after: '' },
  text,
})

const planPath = (client: ProbeClient, name: string): string => `/api/plans/${client.fixture.plans[name]}`

/** Probes a write that must succeed, because a refusal would show no default. */
async function write(client: ProbeClient, ...probe: Parameters<ProbeClient['probe']>): Promise<Reply> {
  const reply = await client.probe(...probe)
  if (reply.status >= 300) throw new Error(`${probe[1]} (${probe[3]}): ${JSON.stringify(reply.body)}`)
  return reply
}

const append = (client: ProbeClient, who: string, plan: string, note: string, body: object): Promise<Reply> =>
  write(client, who, `POST ${planPath(client, plan)}/events`, { id: idOf(note), body }, note)

async function readBack(client: ProbeClient, people: string[], paths: string[], note: string): Promise<void> {
  for (const who of people) for (const path of paths) await client.probe(who, `GET ${path}`, undefined, note)
}

async function join(client: ProbeClient, who: string, link: string, name: string): Promise<void> {
  const token = new URL(link).hash.slice(1)
  await write(client, 'nobody', 'POST /api/invites/peek', { token }, who)
  const { cookie } = await write(client, 'nobody', 'POST /api/join', { token, name }, who)
  client.people[who] = { cookie }
  await readBack(client, [who], ['/api/me', '/api/plans'], 'joined')
}

async function invitations(client: ProbeClient): Promise<void> {
  for (const [who, role, plan, name] of [
    ['reader', 'reader', null, '孙老师'],
    ['invitee', 'delegate', client.fixture.plans['draft'], '钱代表'],
  ] as const) {
    const { body } = await write(client, 'chair', 'POST /api/invites', { role, days: 7, plan }, who)
    await join(client, who, body.link, name)
  }
  await write(client, 'chair', 'POST /api/me/logins')
}

async function comments(client: ProbeClient): Promise<void> {
  const draft = planPath(client, 'draft')
  const discuss = async (stage: string, readers: string[]): Promise<void> => {
    for (const who of ['chair', 'delegate']) {
      const note = `comment by the ${who} in ${stage}`
      await append(client, who, 'draft', note, commentOn('t2o', note))
      await append(client, 'member', 'draft', `reply to ${note}`, {
        kind: 'reply',
        thread: idOf(note),
        text: '好',
      })
    }
    await readBack(client, readers, [`${draft}/events`], `comments in ${stage}`)
  }
  await discuss('draft', ['chair', 'delegate', 'reader'])
  const deadline = { date: '2027-01-04', closesAt: Date.parse('2027-01-04T16:00:00Z') }
  await append(client, 'chair', 'draft', 'consultation', { kind: 'consultation-opened', deadline })
  const { body } = await write(client, 'chair', `POST ${draft}/consultation-link`)
  await join(client, 'guest', body.link, '赵会员')
  await discuss('consultation', ['chair', 'delegate', 'reader', 'guest'])
}

async function rolls(client: ProbeClient): Promise<void> {
  await write(client, 'chair', 'POST /api/roster', { names: ['吴老师'] })
  await write(client, 'chair', 'POST /api/roster', { names: ['郑代表'], role: 'delegate' }, 'delegate')
  for (const [plan, details] of [
    ['drafted', {}],
    ['restored', { body: 'workers' }],
  ] as const) {
    await append(client, 'chair', plan, `meeting of ${plan}`, { kind: 'meeting-planned', details })
    await probePapers(client, plan, 'chair', 'attendance')
  }
}

async function reports(client: ProbeClient): Promise<void> {
  const adopted = planPath(client, 'adopted')
  const { body } = await write(client, 'member', `POST ${adopted}/files`, Buffer.from('%PDF-1.4\n%%EOF\n'))
  const content = {
    date: '2024-05-20',
    work: 'i0.t2i.0',
    status: 'done',
    files: [{ ...body, name: '发票.pdf' }],
  }
  await append(client, 'member', 'adopted', 'report with a file', { kind: 'progress-reported', content })
  await readBack(
    client,
    ['chair', 'delegate'],
    [`${adopted}/files/${body.hash}`, `${adopted}/events`],
    'reported',
  )
  const published = { kind: 'published', closesAt: Date.parse('2027-01-04T16:00:00Z'), utcOffset: 480 }
  await append(client, 'chair', 'adopted', 'publication', published)
  await readBack(client, ['chair'], [`${adopted}/publication`], 'published')
  await write(client, 'chair', `POST ${adopted}/amendment`)
}

/** No fixture has a photo that a summary may show. */
async function sharedPhoto(client: ProbeClient): Promise<void> {
  const photo = readFileSync(source('test/fixtures/images/red-blue.jpg'))
  const { body } = await write(client, 'member', `POST ${planPath(client, 'adopted')}/files`, photo, 'photo')
  const files = [{ ...body, name: '跳绳.jpg' }]
  const content = {
    date: '2024-03-31',
    work: 'i0.t2f.0',
    status: 'done',
    note: '42人参加',
    files,
    audience: 'everyone',
  }
  await append(client, 'member', 'adopted', 'report with a photo', { kind: 'progress-reported', content })
}

async function links(client: ProbeClient): Promise<void> {
  for (const [note, request, body] of [
    ['plan calendar', `POST ${planPath(client, 'draft')}/calendar`, undefined],
    ['personal calendar', 'POST /api/me/calendar', undefined],
    ['download', `POST ${planPath(client, 'draft')}/downloads`, { format: 'docx' }],
  ] as const) {
    const { url, path } = (await write(client, 'chair', request, body)).body
    await client.follow('nobody', url ?? path, note)
  }
  await write(client, 'chair', 'POST /api/archives')
  await write(client, 'chair', 'POST /api/search', { query: '跳绳' })
}

async function newPlan(client: ProbeClient): Promise<void> {
  const id = idOf('new plan')
  const plan = `/api/plans/${id}`
  await write(client, 'member', 'POST /api/plans', { id, first: FIRST_UPDATE })
  await write(client, 'member', `POST ${plan}/versions`, { kind: 'named', name: '初稿' })
  const paths = ['', '/plan', '/audience', '/versions'].map((path) => `${plan}${path}`)
  await readBack(client, ['chair', 'delegate', 'invitee'], paths, 'new plan')
  const content = await (await client.send('chair', `GET ${plan}/export/json`)).text()
  await write(client, 'member', 'POST /api/templates', { name: '学年计划', content })
  await write(client, 'chair', `DELETE ${plan}`)
  await readBack(client, ['chair'], ['/api/trash', '/api/templates'], 'deleted')
  await write(client, 'chair', `POST /api/trash/${id}/restore`)
}

export async function probeWrites(client: ProbeClient): Promise<void> {
  for (const steps of [invitations, comments, rolls, links, reports, sharedPhoto, newPlan])
    await steps(client)
}

/** Every `gongni` command with only its required arguments, each in a folder of its own. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type ProbedRelease, releasedFile, releasedPath } from '../released.ts'
import { type Answers, type Checkout, ENVIRONMENT, type Fixture, masked } from './checkout.ts'
import { filesContent, textContent } from './content.ts'
import { usageOf } from './contract.ts'

/** `:name` is a plan of the fixture. */
const ON_DATA: Record<ProbedRelease, string[]> = {
  '38e9a3d': ['check :edited'],
  '14b10f7': ['summary :adopted'],
  // Its report has a photo.
  a793e3d: ['summary :adopted', 'summary :closedRich', 'binder :adopted', 'committee list'],
  e98e80d: [
    'serve',
    'check :draft',
    'export :suggested --to docx',
    'export :adopted --to json',
    'bundle :adopted',
    'summary :adopted',
    'committee add 槐树湾小学工会',
    'committee chair 李老师',
    'committee promote Jk3RgXUQ0by5Z4VaTypH7g',
    'committee export',
    'chair-link',
    'token --plan :draft --role delegate',
    'token list',
    'backup copy.sqlite',
    'verify-log',
    'bench-prepare',
    // Its target is a PostgreSQL server, which postgresCommands.test.ts has.
    'move',
  ],
}

const WITHOUT_DATA = [
  '--help',
  'demo',
  'sample',
  'read plan.docx',
  'export plan.docx --to md',
  'verify adopted.docx',
  'verify bundle.jsonl',
  'restore backup.sqlite',
  'recover chair.recovery',
  'committee import committee.gongni',
]

const INPUTS: Record<string, () => Buffer> = {
  'plan.docx': () => readFileSync(releasedPath('14b10f7', 'plan.docx')),
  'adopted.docx': () => readFileSync(releasedPath('a793e3d', 'adopted.docx')),
  'committee.gongni': () => readFileSync(releasedPath('e98e80d', 'committee.gongni')),
  'bundle.jsonl': () => releasedFile('e98e80d', 'bundle.jsonl'),
  'backup.sqlite': () => releasedFile('e98e80d', 'backup.sqlite'),
  'chair.recovery': () => releasedFile('e98e80d', 'chair.recovery'),
}

/** These run until they are stopped, so the first line with an address is their answer. */
const SERVERS = ['serve', 'demo']
const ADDRESS_LINE = /^.*http:\/\/.*\n/mu

async function run(
  checkout: Checkout,
  words: string[],
  cwd: string,
): Promise<{ code: unknown; out: string }> {
  const isServer = SERVERS.includes(words[0] ?? '')
  const child = spawn(process.execPath, [checkout.program('server/cli/gongni.ts'), ...words], {
    cwd,
    env: { ...process.env, ...ENVIRONMENT, ...(isServer && { GONGNI_PORT: '0' }) },
    stdio: ['ignore', 'pipe', 'ignore'],
    timeout: 100_000,
  })
  let out = ''
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    out += text
    if (isServer && !child.killed && ADDRESS_LINE.test(out)) child.kill('SIGINT')
  })
  const [code] = await once(child, 'close')
  return isServer ? { code: null, out: ADDRESS_LINE.exec(out)?.[0] ?? out } : { code, out }
}

async function probeCommand(checkout: Checkout, fixture: Fixture, line: string): Promise<unknown> {
  const words = line
    .split(' ')
    .map((word) => (word.startsWith(':') ? (fixture.plans[word.slice(1)] ?? '') : word))
  const cwd = mkdtempSync(join(tmpdir(), 'gongni-'))
  try {
    // `data` is the default folder.
    if (!WITHOUT_DATA.includes(line)) {
      mkdirSync(join(cwd, 'data'))
      writeFileSync(join(cwd, 'data/gongni.sqlite'), fixture.database)
    }
    for (const word of words) if (INPUTS[word]) writeFileSync(join(cwd, word), INPUTS[word]())
    const { code, out } = await run(checkout, words, cwd)
    if (line === '--help') return { code, usage: usageOf(out) }
    const written = readdirSync(cwd).filter((name) => name !== 'data' && !(name in INPUTS))
    const answer = {
      code,
      out: textContent(out.replaceAll(cwd, 'FOLDER')),
      files: await filesContent(written.toSorted().map((name) => [name, readFileSync(join(cwd, name))])),
    }
    return masked(answer, checkout, (token) => fixture.database.includes(token))
  } finally {
    rmSync(cwd, { recursive: true, force: true })
  }
}

/** The summary of a data folder in which the writes have shared a photo. */
export async function probeSummary(checkout: Checkout, fixture: Fixture, data: string): Promise<Answers> {
  const answer = await run(checkout, ['summary', fixture.plans['adopted'] ?? '', '--data', data], data)
  return { [`${fixture.release} gongni summary :adopted (with a shared photo)`]: answer }
}

export async function probeCommands(checkout: Checkout, fixture: Fixture): Promise<Answers> {
  const { release } = fixture
  const answers: Answers = {}
  for (const line of [...ON_DATA[release], ...(release === 'e98e80d' ? WITHOUT_DATA : [])])
    answers[`${release} gongni ${line}`] = await probeCommand(checkout, fixture, line)
  return answers
}

/** Typing through an input method, at a desk and in an imitated Android browser. */
import * as prng from 'lib0/prng'
import { expect, test } from 'vitest'
import { sampled, scenario } from '../harness/cases.ts'
import { ROUTES } from '../pages/keyboard.ts'
import { BLOCKS, Typist } from './harness/typist.ts'

const KINDS = ['desk', 'android'] as const
/** The plan and the chosen words have no Latin letters, so any in the text are a composition's. */
const lettersIn = (xml: string): string => xml.replace(/<[^>]*>|[^a-z]/gu, '')

// The blocks take the routes in turn. Over the rounds of a soak, each block takes each route.
const ROUNDS = ROUTES.slice(0, sampled(1, ROUTES.length)).map((_, round) => round)

test.each(ROUNDS)(
  '[T15] on Android, Enter breaks every kind of block at the cursor, round %i',
  async (round) => {
    const { plan, keys } = await Typist.at('android')
    const { editor } = plan
    for (const [index, text] of Object.values(BLOCKS).entries()) {
      const route = ROUTES[(index + round) % ROUTES.length]
      await editor.selectAfter(text)
      await keys.press('Enter', route)
      await keys.type('新')
      await editor.selectAfter(text.slice(0, -1))
      await keys.press('Enter', route)
      await keys.type('中')
      const lines = await editor.find(':is(h1, h2, p)').count()
      await expect
        .poll(async () => (await editor.xml()).replace(/(?:<[^>]*>)+(?:\d、)?/gu, '¶'), { message: text })
        .toContain(`${text.slice(text === BLOCKS.numbered ? 2 : 0, -1)}¶中${text.slice(-1)}¶新¶`)
      await keys.press('Backspace', route)
      await expect.poll(() => editor.find(':is(h1, h2, p)').count(), { message: text }).toBe(lines)
      await expect.poll(() => editor.xml(), { message: text }).not.toContain('中')
    }
  },
)

test('[T15] on Android, typed numbers and months start sections and items, and Backspace takes one back', async () => {
  const { plan, keys } = await Typist.at('android')
  await plan.editor.selectAfter(BLOCKS.nextMonth)
  await keys.press('Enter', 'command')
  await keys.compose('wuyuefen')
  await keys.choose('五月份')
  await keys.type('：')
  await keys.press('Enter', 'command')
  await plan.page.keyboard.insertText('体检\n')
  await keys.compose('san')
  await keys.choose('三、')
  await keys.type('附则')
  await keys.press('Enter', 'text')
  await expect
    .poll(() => plan.editor.listing())
    .toMatch(/month 五月份：\nmonthlyItem .*体检\nh2 三、 附则\np\n/u)
  await keys.type('（一）解释')
  await keys.press('Enter', 'command')
  await expect.poll(() => plan.editor.listing()).toContain('h3 （一） 解释\n')
  await keys.press('Backspace', 'command')
  await expect.poll(() => plan.editor.listing()).toContain('附则\np （一）解释\n')
})

test('[T15] a Backspace that cannot be cancelled takes a typed number whole', async () => {
  const { plan, keys } = await Typist.at('android')
  await plan.editor.selectAfter('按时报送材料。')
  await keys.press('Enter', 'command')
  await expect.poll(() => plan.editor.content()).toContain('材料。¶2、¶')
  await keys.press('Backspace', 'text')
  await expect.poll(() => plan.editor.content()).toContain('材料。¶核对名册')
})

test('[T15] a Backspace that cannot be cancelled selects a table without deleting it', async () => {
  const { plan, keys } = await Typist.at('android')
  await plan.editor.selectAfter('', BLOCKS.signature)
  await plan.editor.narrowSelection(0, 0)
  await keys.press('Backspace', 'text')
  await expect.poll(() => plan.editor.listing()).toContain('row 文体活动 | 8000')
})

test('[T15] lines from the keyboard’s own clipboard are pasted as items of the month', async () => {
  const { plan, keys } = await Typist.at('android')
  await plan.editor.selectAfter(BLOCKS.nextMonth)
  await keys.press('Enter')
  await plan.page.keyboard.insertText('1.清点器材。\n2.招募志愿者。')
  await expect
    .poll(async () =>
      (await plan.editor.monthlyItems()).slice(3).map(({ months, text }) => `${months} ${text}`),
    )
    .toEqual(['4 清点器材。', '4 招募志愿者。'])
})

test.each(KINDS)('[T6] %s: a slow composition is one undo step, whatever a colleague types', async (kind) => {
  const typist = await Typist.at(kind)
  const { plan, keys } = typist
  const line = () => expect.poll(async () => (await plan.editor.lines())[1])
  await plan.editor.selectAfter('加强')
  for (const letters of ['g', 'gong', 'gongh']) {
    await keys.compose(letters)
    await keys.pause(6000)
    await typist.colleagueTypes('队伍', 'end', '甲')
  }
  await keys.compose('gonghui')
  await keys.choose('工会')
  await line().toBe('加强工会队伍建设。甲甲甲')
  await plan.press('ControlOrMeta+z')
  await line().toBe('加强队伍建设。甲甲甲')
  await plan.press('ControlOrMeta+y')
  await line().toBe('加强工会队伍建设。甲甲甲')

  await plan.editor.selectBetween('困难职工', '健步走')
  await keys.compose('gong')
  await keys.choose('工会')
  await expect.poll(() => plan.editor.lines()).toContain('走访工会健步走。')
  await plan.press('ControlOrMeta+z')
  await expect.poll(() => plan.editor.content()).toContain('走访困难职工。¶组织健步走。')
})

test.each(KINDS)('[T6] %s: a bold composition goes on while a colleague types before it', async (kind) => {
  const typist = await Typist.at(kind)
  const { plan, keys } = typist
  await plan.editor.selectAfter(BLOCKS.lastItem)
  await keys.press('Enter')
  await plan.press('ControlOrMeta+b')
  for (let count = 0; count < 2; count++) {
    await keys.compose('go')
    await typist.colleagueTypes('go', 'start', '甲')
    await keys.compose('gonghui')
    await keys.choose('工会')
  }
  await expect.poll(() => plan.editor.lines()).toContain('甲甲工会工会')
})

type Action = { name: string; run: (typist: Typist) => Promise<void> }

const WORDS = [
  ['gonghui', '工会'],
  ['wuyuefen', '五月份：'],
  ['san', '三、'],
  ['shierren', '12人次'],
  ['quxiao', ''],
] as const
const SYMBOLS = ['，', '5', '1. ', '2、', '（一）', '- ', '四、']
const SHORTCUTS = ['ControlOrMeta+b', 'Shift+Enter', 'Delete', 'Alt+ArrowUp', 'ControlOrMeta+Shift+8']

/** A few seconds of typing in one block. */
function randomActions(seed: number): Action[] {
  const random = prng.create(seed)
  const pick = <T>(list: readonly T[]): T => prng.oneOf(random, [...list])
  const texts = Object.values(BLOCKS)
  const text = texts[seed % texts.length] ?? ''
  const from = pick([0, text.length, prng.int32(random, 0, text.length)])
  const [before, selected] = [text.slice(0, from), text.slice(from, from + pick([0, 0, 0, 2]))]
  const next = (): Action => {
    const kind = pick([
      'word',
      'word',
      'word',
      'Enter',
      'Enter',
      'Backspace',
      'Backspace',
      'symbol',
      'shortcut',
    ] as const)
    const [route, symbol, shortcut, [letters, word]] = [
      pick(ROUTES),
      pick(SYMBOLS),
      pick(SHORTCUTS),
      pick(WORDS),
    ]
    const [pause, side] = [pick([0, 1000, 6000]), pick([null, 'start', 'end'] as const)]
    if (kind === 'symbol') return { name: symbol, run: ({ keys }) => keys.type(symbol) }
    if (kind === 'shortcut') return { name: shortcut, run: ({ plan }) => plan.press(shortcut) }
    if (kind !== 'word') return { name: `${kind} by ${route}`, run: ({ keys }) => keys.press(kind, route) }
    return {
      name: `${letters} (pause ${pause}, colleague ${side})`,
      run: async (typist) => {
        await typist.keys.compose(letters.slice(0, 2))
        await typist.keys.pause(pause)
        if (side !== null) await typist.colleagueTypes(letters.slice(0, 2), side, '甲')
        await typist.keys.compose(letters)
        await typist.keys.choose(word)
      },
    }
  }
  const place: Action = {
    name: `${before}[${selected}] in ${text}`,
    run: async ({ plan }) => {
      await plan.editor.selectAfter('', text)
      await plan.editor.narrowSelection(before.length, selected.length)
    },
  }
  return [place, ...Array.from({ length: 7 }, next)]
}

const withoutIds = (xml: string): string => xml.replace(/ id="[^"]*"/gu, '')

/** The saved text after each action. Then undoes and redoes everything, and checks each step for letters. */
async function play(typist: Typist, actions: readonly Action[]): Promise<string[]> {
  const { plan } = typist
  const texts: string[] = []
  const log = actions.map(({ name }) => name).join('; ')
  await typist.startOver()
  for (const { run } of actions) {
    await run(typist)
    texts.push(withoutIds(await plan.editor.xml()))
  }
  expect(lettersIn((await typist.synced()).toJSON()), log).toBe('')
  for (const key of ['ControlOrMeta+z', 'ControlOrMeta+y'])
    for (let count = 0; count < actions.length; count++) {
      await plan.press(key)
      await expect
        .poll(async () => lettersIn(await plan.editor.xml()), { message: `${log}; ${key}` })
        .toBe('')
    }
  return texts
}

let typists: Promise<[Typist, Typist]> | undefined

scenario({
  title: '[T6][T15] the same keys give the same text at a desk and on Android, and undo restores no letters',
  test: 2,
  // Each case makes two plans, and the server refuses a person more than 500.
  soak: 240,
  limit: 120_000,
  run: async (seed) => {
    const [desk, android] = await (typists ??= Promise.all([Typist.at('desk'), Typist.at('android')]))
    const actions = randomActions(seed)
    const [expected, found] = [await play(desk, actions), await play(android, actions)]
    for (const [index, text] of found.entries()) {
      const log = actions.slice(0, index + 1).map(({ name }) => name)
      expect(text.split(/(?=<[^/])/u), log.join('; ')).toEqual(expected[index]?.split(/(?=<[^/])/u))
    }
  },
})

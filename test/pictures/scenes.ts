/** Takes a story's plan from its review to its reports, and stops at each screen that the docs show. */
import type { Browser, Locator } from 'playwright-core'
import { randomId } from '../../server/store/secrets.ts'
import { NEW_ANNEX } from '#shared/plan/blocks/block.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { adopt, post, UNANIMOUS } from '../harness/adoption.ts'
import { contextOf } from '../harness/browser.ts'
import { Device } from '../harness/device.ts'
import { testId } from '../harness/ids.ts'
import { program } from '../harness/programs.ts'
import { openRaw } from '../harness/rawClient.ts'
import { enter, type Person, Server } from '../harness/relayProcess.ts'
import type { Name } from './names.ts'
import { DAYS, type Story } from './stories.ts'

/** Takes a picture of this part of the screen. */
export type Take = (name: Name, part: Locator) => Promise<void>

class DatedServer extends Server {
  override isForJourney = true
  /** How far its clock is ahead of the real one. */
  offset = 0

  async restartOn(day: string): Promise<void> {
    await this.stop()
    this.offset = Date.parse(`${day}T10:00`) - Date.now()
    const hook = `data:text/javascript,const { now } = Date; Date.now = () => now() + ${this.offset}`
    this.command = [process.execPath, '--import', hook, program('server/main.ts')]
    await this.start()
  }
}

async function consult(chair: Person, story: Story): Promise<{ plan: PlanId; members: Person[] }> {
  const { front, blocks } = readSource(story.plan, testId)
  const plan = await chair.createPlan({ front: { ...front, ...NEW_ANNEX }, blocks })
  const deadline = { date: DAYS.deadline, closesAt: Date.parse(`${DAYS.deadline}T24:00`) }
  await post(chair, plan, { kind: 'consultation-opened', deadline })
  const members: Person[] = []
  for (const { by, quote, ...words } of story.comments) {
    const member = await chair.bring('member', by)
    members.push(member)
    const anchor = { block: blocks.find(({ text }) => text.includes(quote))?.id, quote }
    const event = { id: randomId(), body: { kind: 'comment', anchor, ...words } }
    const answer = await member.request('POST', `/plans/${plan}/events`, event)
    if (!answer.ok) throw new Error(`the comment on ${quote} was refused: ${await answer.text()}`)
  }
  return { plan, members }
}

async function review(desk: Device, story: Story, take: Take): Promise<void> {
  const { beside, table } = desk
  const [first, ...others] = story.comments
  for (const { text } of story.comments) await beside.shows(text)
  // Cards lose their unread dots after a moment in view.
  await desk.comments
    .thread(first.text)
    .field(/未读|Unread/u)
    .waitFor({ state: 'detached' })
  await take('plan', desk.root)

  await table.openTab()
  await take('table', desk.root)
  await table.showText()

  await beside.text(first.text).click()
  await beside.chosen.click(/^(部分采纳|In part)$/u)
  await beside.chosen.field(/理由|Reason/u).fill(story.reason)
  await take('answer', desk.root)
  await beside.chosen.click(/^(答复|Answer)$/u)
  for (const { text } of others) {
    await beside.chosen.shows(text)
    await beside.chosen.click(/^(采纳|Accept)$/u)
  }
  await desk.shell.nextStep.filter({ hasText: /答复|Answer/u }).waitFor({ state: 'detached' })
  await desk.ready()
}

async function vote({ adoption }: Device, _: Story, take: Take): Promise<void> {
  await adoption.openForm()
  await adoption.form.button(/^(查看清单|Show the list)$/u).waitFor()
  await take('lock', adoption.form.root)
}

async function report(desk: Device, story: Story, take: Take): Promise<void> {
  const { materials, progress } = desk
  const { goal, amount, done, ticked } = story.progress
  await materials.open()
  await materials.names.first().waitFor()
  await take('materials', desk.root)

  await progress.open()
  await progress.reportAmount(goal, amount)
  await progress.line(done).checkbox(done).check()
  await progress.click(/按计划完成|Done as planned/u)
  await progress.line(done).shows(/^(已完成|Done)$/u)
  for (const row of ticked) await progress.line(row).checkbox(row).check()
  await take('progress', desk.root)
}

export async function play(browser: Browser, story: Story, take: Take): Promise<void> {
  const server = new DatedServer()
  try {
    await server.restartOn(DAYS.review)
    const { committee, locale, meeting } = story
    const chair = await enter(server, '/start', { token: server.startToken, committee, chair: story.chair })
    const { plan, members } = await consult(chair, story)
    const context = await contextOf(browser, chair, { width: 1280, height: 760, locale })
    const visit = async (scene: typeof review): Promise<void> => {
      await context.clock.setSystemTime(Date.now() + server.offset)
      const desk = new Device(await context.newPage(), server.origin)
      await scene(await desk.openPlan(plan), story, take)
      const [error] = await desk.page.pageErrors()
      if (error !== undefined) throw error
      await desk.page.close()
    }
    await visit(review)

    await server.restartOn(DAYS.meeting)
    // The last look warns of members who are not connected.
    const clients = await Promise.all(members.map((member) => openRaw(member, plan)))
    await visit(vote)
    for (const client of clients) client.close()
    const eligible = members.length + 1
    const details = { place: story.place, presider: story.chair, recorder: story.comments[0].by }
    const tally = { ...UNANIMOUS, ...details, date: DAYS.meeting, present: eligible, yes: eligible }
    await adopt(chair, plan, { meeting, eligible, tally })

    await server.restartOn(DAYS.report)
    await visit(report)
  } finally {
    await server.remove()
  }
}

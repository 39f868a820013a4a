/** The binder (台账) of a year with 300 photos, as a phone takes them: from the server, and from the page. */
import { readFileSync, statSync } from 'node:fs'
import type { Browser } from 'playwright-core'
import { nativeHash } from '../../server/store/files/files.ts'
import { DownloadLink } from '#shared/documents/export/formats.ts'
import { Attachment } from '#shared/plan/files/file.ts'
import { prepareFile } from '#shared/plan/files/prepareFile.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { adopt, post } from '../harness/adoption.ts'
import { contextOf, launch } from '../harness/browser.ts'
import { reported } from '../harness/progress.ts'
import { foundCommittee, type Person, Server } from '../harness/relayProcess.ts'
import { storeOn } from '../harness/store.ts'
import { beside } from '../harness/testServer.ts'
import { MaterialsPage } from '../pages/materials.ts'
import { breaksLimit, sized } from './quick.ts'

const PHOTOS = sized(300, 2)
const PHOTOS_PER_ACTIVITY = 5
const PHOTO = sized({ width: 4000, height: 3000 }, { width: 1000, height: 750 })
const MAX_MB = 500

const peakMb = (pid: number): number =>
  (Number(/VmHWM:\s+(\d+)/u.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) * 1024) / 1e6

/** Smoothed noise, which compresses about as well as a photo. */
async function takePhoto(): Promise<Buffer> {
  const browser = await launch()
  const page = await browser.newPage()
  const url = await page.evaluate(async ({ width, height }) => {
    const noise = new ImageData(500, 375)
    for (const at of noise.data.keys()) noise.data[at] = at % 4 === 3 ? 255 : Math.random() * 256
    const canvas = Object.assign(document.createElement('canvas'), { width, height })
    canvas.getContext('2d')?.drawImage(await createImageBitmap(noise), 0, 0, width, height)
    return canvas.toDataURL('image/jpeg', 0.8)
  }, PHOTO)
  await browser.close()
  return Buffer.from(url.slice(url.indexOf(',') + 1), 'base64')
}

async function reportYear(chair: Person, photo: Buffer): Promise<PlanId> {
  const plan = await chair.createPlan('2024年工会工作计划\n一、工作目标\n1、培训职工500人次。')
  await adopt(chair, plan)
  // Two entries of the quantisation table make each photo a different file.
  const table = photo.indexOf(Buffer.of(0xff, 0xdb)) + 60
  const files = await beside(chair.server, async (db) => {
    const stored: Attachment[] = []
    for (let index = 0; index < PHOTOS; index++) {
      photo.set([20 + (index % 20), 20 + Math.floor(index / 20)], table)
      const file = prepareFile(photo, nativeHash)
      await storeOn(db).files.add(plan, file)
      stored.push(Attachment.parse({ ...file, name: `${index}.jpg` }))
    }
    return stored
  })
  for (const [index, own] of Map.groupBy(files, (_, at) => Math.floor(at / PHOTOS_PER_ACTIVITY))) {
    const adds = { title: `第${index + 1}期读书会`, section: null, unplanned: true }
    await post(
      chair,
      plan,
      reported({ adds, date: '2024-05-06', status: 'done', participants: 30, files: own }),
    )
  }
  return plan
}

async function byLink(chair: Person, plan: PlanId): Promise<number> {
  const materials = { kind: 'binder', today: '2024-12-31' }
  const link = await chair.request('POST', `/plans/${plan}/downloads`, { materials })
  const response = await fetch(chair.server.url + DownloadLink.parse(await link.json()).path)
  let size = 0
  await response.body?.pipeTo(new WritableStream({ write: (chunk) => void (size += chunk.length) }))
  return size
}

async function fromPage(browser: Browser, chair: Person, plan: PlanId): Promise<number> {
  const page = await (await contextOf(browser, chair)).newPage()
  await page.goto(`${chair.server.url}/plan/${plan}/materials`)
  const saved = page.waitForEvent('download', { timeout: 300_000 })
  await new MaterialsPage(page).button('下载工作台账').click()
  return statSync(await (await saved).path()).size
}

async function browserPeakMb(browser: Browser): Promise<number> {
  const { processInfo } = await (await browser.newBrowserCDPSession()).send('SystemInfo.getProcessInfo')
  return Math.max(...processInfo.map(({ id }) => peakMb(id)))
}

type Download = (chair: Person, plan: PlanId, browser: Browser) => Promise<{ size: number; mb: number }>

/** Starts its own server and browser, so that their peaks are the binder's. */
async function measure(name: string, download: Download): Promise<void> {
  const photo = await takePhoto()
  const [server, browser] = [new Server(), await launch()]
  try {
    const chair = await foundCommittee(await server.start())
    const plan = await reportYear(chair, photo)
    const start = performance.now()
    const { size, mb } = await download(chair, plan, browser)
    const seconds = ((performance.now() - start) / 1e3).toFixed(1)
    const isOver = breaksLimit(mb > MAX_MB)
    if (isOver) process.exitCode = 1
    console.log(
      `binder with ${PHOTOS} photos of ${(PHOTO.width * PHOTO.height) / 1e6} megapixels and ${(photo.length / 1e6).toFixed(1)} MB; one run`,
    )
    console.log(
      `a file of ${(size / 1e6).toFixed(0)} MB in ${seconds} s; peak of ${name} ${mb.toFixed(0)} MB${isOver ? ` (OVER ${MAX_MB})` : ''}`,
    )
  } finally {
    await browser.close()
    await server.remove()
  }
}

export const binderByLink = (): Promise<void> =>
  measure('the server', async (chair, plan) => ({
    size: await byLink(chair, plan),
    mb: peakMb(chair.server.pid()),
  }))

export const binderFromPage = (): Promise<void> =>
  measure('Chromium’s largest process', async (chair, plan, browser) => ({
    size: await fromPage(browser, chair, plan),
    mb: await browserPeakMb(browser),
  }))

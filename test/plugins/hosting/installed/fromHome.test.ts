/** From the office's PC to a server on https, in Chromium, which checks the certificate as it would any other. */
import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../../../fixtures/plans.ts'
import { JOURNEY_SWITCHES, SWITCHES } from '../../../harness/browser.ts'
import type { Device } from '../../../harness/device.ts'
import { canInstall, DebianServer } from '../../../harness/hosting/debianServer.ts'
import { downloads } from '../../../harness/hosting/releases.ts'
import { startBrowser, startOffice, trust } from '../../../harness/office.ts'
import { foundCommittee } from '../../../harness/relayProcess.ts'
import { tempFolder } from '../../../harness/tempFolder.ts'
import { MovePages } from '../../../pages/move.ts'
import { hasProgram } from '../../../system.ts'

const DOMAIN = 'plan.example.org'
const SITE = `https://${DOMAIN}`
const ITEM = '教工书画展两场和摄影展，在礼堂'

/** The browsers ask the namespace's DNS. */
const args = [...SWITCHES.filter((one) => !one.startsWith('--host-resolver-rules')), ...JOURNEY_SWITCHES]
const browserIn = (home: string, origin: string): Promise<Device> => startBrowser(home, origin, { args })

const unpackDownload = downloads()

test.skipIf(!canInstall || !hasProgram('certutil'))(
  '[O10] an office moves to an installed server, a member arrives with her unsynced edits, and works offline on https',
  async () => {
    const server = await DebianServer.start(DOMAIN, 'office.test')
    const office = await startOffice('office.test')
    const chair = await foundCommittee(office)
    const plan = await chair.createPlan(SCHOOL_YEAR)
    const [chairsHome, herHome] = [tempFolder(), tempFolder()]
    for (const home of [chairsHome, herHome]) trust(home, server.rootCertificate)

    let laptop = await browserIn(herHome, office.origin)
    await laptop.goto((await chair.invite('member', plan)).link)
    await laptop.entry.join('李老师')
    await laptop.ready()
    expect(await laptop.page.evaluate(() => isSecureContext)).toBe(false)
    await laptop.append('教工书画展', '两场')
    await laptop.sync.says('已保存')
    await laptop.restartOffline()
    await laptop.append('教工书画展两场', '和摄影展')
    await laptop.sync.says('离线·待同步 1 处')

    const desk = await browserIn(chairsHome, office.origin)
    await desk.signInAs(chair)
    await desk.goto('/committee/settings')
    await new MovePages(desk.page).declare(DOMAIN)
    const copy = await office.copyData()
    const output = await server.must(await unpackDownload(), 'install', DOMAIN, '--from', copy, '--yes')

    const answer = await desk.page.goto(/https:\S+\/login#\S+/.exec(output)?.[0] ?? output)
    expect((await answer?.securityDetails())?.issuer).toMatch(/^Pebble Intermediate CA/)
    await desk.page.locator('button[type=submit]').click()
    await desk.page.waitForURL(`${SITE}/`)
    await (await desk.goto(`${SITE}/plan/${plan}`)).ready()
    expect(await desk.editor.block('教工书画展两场').innerText()).not.toContain('摄影展')

    await laptop.goOnline()
    const hers = new MovePages(laptop.page)
    await expect.poll(() => hers.address.innerText()).toBe(SITE)
    const file = await hers.saveFile()
    await hers.arrive()
    await hers.importFile(file)
    await desk.editor.block('教工书画展两场和摄影展').waitFor()
    await (await laptop.goto(`${SITE}/plan/${plan}`)).ready()
    await laptop.installed()
    await laptop.page.context().close()

    // The browser starts anew while neither server can be reached.
    await office.stop()
    await server.must('systemctl', 'stop', 'caddy')
    laptop = await (await browserIn(herHome, SITE)).goto(`/plan/${plan}`)
    await laptop.append('教工书画展两场和摄影展', '，在礼堂')
    await laptop.sync.says('离线·待同步 1 处')
    await server.must('systemctl', 'start', 'caddy')
    await laptop.sync.says('已保存')
    await desk.editor.block(ITEM).waitFor()

    await desk.ready()
    await desk.adoption.openForm()
    await desk.adoption.recordMeeting(2)
    await laptop.shell.stageBar.button('下载通过稿').waitFor()
    expect(await server.must('gongni', 'export', plan, '--to', 'md', '-o', '-')).toContain(ITEM)
    await server.must('gongni', 'bundle', plan, '-o', `${copy}/adopted.json`)
    await server.must('gongni', 'verify', `${copy}/adopted.json`)
    await server.must('gongni', 'verify-log')

    // Without Pebble's authority, the same browser refuses the site.
    const stranger = await browserIn(tempFolder(), SITE)
    await expect(stranger.goto('/')).rejects.toThrow('ERR_CERT_AUTHORITY_INVALID')
  },
)

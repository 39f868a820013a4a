"""A WebKitGTK window that keeps its cache, storage and cookies in the folder given.

It reads one JSON command a line, and answers each with a line on descriptor 3. WebKit's own WebDriver cannot be used,
because it ends its session when the network process dies.
"""
import json
import os
import sys

import gi

gi.require_versions({'Gdk': '3.0', 'Gtk': '3.0', 'WebKit2': '4.1'})
from gi.repository import Gdk, GLib, Gtk, WebKit2

KEYS = {'\n': Gdk.KEY_Return, '\b': Gdk.KEY_BackSpace, '\t': Gdk.KEY_Tab}

folder = sys.argv[1]
answers = os.fdopen(3, 'w', buffering=1)
storage = WebKit2.WebsiteDataManager(base_data_directory=f'{folder}/data', base_cache_directory=f'{folder}/cache')
storage.get_cookie_manager().set_persistent_storage(f'{folder}/cookies.txt', WebKit2.CookiePersistentStorage.TEXT)
context = WebKit2.WebContext(website_data_manager=storage)
context.set_preferred_languages(['zh-CN'])
view = WebKit2.WebView(web_context=context)
view.get_settings().set_enable_write_console_messages_to_stdout(True)
window = Gtk.Window(default_width=1280, default_height=900, child=view)
seat = Gdk.Display.get_default().get_default_seat()
keymap = Gdk.Keymap.get_for_display(Gdk.Display.get_default())


def goto(answer, url):
    def on_failed(_view, _event, _url, error):
        finish(error=f'{url}: {error.message}')

    def on_changed(_view, event):
        if event == WebKit2.LoadEvent.FINISHED:
            finish()

    def finish(**result):
        for handler in handlers:
            view.disconnect(handler)
        answer(**result)

    handlers = [view.connect('load-failed', on_failed), view.connect('load-changed', on_changed)]
    view.load_uri(url)


def evaluate(answer, expression):
    def on_done(_view, result):
        try:
            answer(value=json.loads(view.call_async_javascript_function_finish(result).to_string()))
        except GLib.Error as error:
            answer(error=error.message)

    body = f'return JSON.stringify((await {expression}) ?? null)'
    view.call_async_javascript_function(body, -1, None, None, None, None, on_done)


def add_init_script(answer, source):
    frames, time = WebKit2.UserContentInjectedFrames.TOP_FRAME, WebKit2.UserScriptInjectionTime.START
    view.get_user_content_manager().add_script(WebKit2.UserScript(source, frames, time))
    answer()


def dispatch(kind, device, **fields):
    """Sends the view an input event, as the window system would."""
    event = Gdk.Event.new(kind)
    event.set_device(device)
    details = event.key if 'keyval' in fields else event.button
    for name, value in {'window': view.get_window(), 'time': GLib.get_monotonic_time() // 1000 % 2**32, **fields}.items():
        setattr(details, name, value)
    view.event(event)
    # PyGObject takes no reference to the window, but freeing the event would drop one.
    details.window = None


def type_keys(answer, text):
    for character in text:
        keyval = KEYS.get(character) or Gdk.unicode_to_keyval(ord(character))
        # GTK finds an editing key, such as Backspace, by its code.
        is_on_keyboard, keys = keymap.get_entries_for_keyval(keyval)
        code = keys[0].keycode if is_on_keyboard else 0
        for kind in (Gdk.EventType.KEY_PRESS, Gdk.EventType.KEY_RELEASE):
            dispatch(kind, seat.get_keyboard(), keyval=keyval, hardware_keycode=code)
    answer()


def click(answer, point):
    for kind in (Gdk.EventType.BUTTON_PRESS, Gdk.EventType.BUTTON_RELEASE):
        dispatch(kind, seat.get_pointer(), button=1, **point)
    answer()


def resize(answer, width):
    window.resize(width, window.get_size().height)
    answer()


def clear_databases(answer, _argument):
    storage.clear(WebKit2.WebsiteDataTypes.INDEXEDDB_DATABASES, 0, None, lambda *_: answer())


COMMANDS = {
    'goto': goto,
    'evaluate': evaluate,
    'addInitScript': add_init_script,
    'type': type_keys,
    'click': click,
    'resize': resize,
    'clearDatabases': clear_databases,
}


def on_input(channel, _condition):
    line = channel.readline()
    if line == '':
        window.destroy()
        Gtk.main_quit()
        return False
    request = json.loads(line)

    def answer(**result):
        print(json.dumps({'id': request['id'], **result}), file=answers)

    COMMANDS[request['command']](answer, request.get('argument'))
    return True


GLib.io_add_watch(GLib.IOChannel.unix_new(0), GLib.PRIORITY_DEFAULT, GLib.IO_IN | GLib.IO_HUP, on_input)
window.show_all()
window.present()
view.grab_focus()
Gtk.main()

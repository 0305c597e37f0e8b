//! A minimal HTTP server for static files on localhost.
//!
//! The development server reads the files from a folder and injects its live-reload script. The installed CLI has them
//! embedded. Both supply files by their path from the site root.
//!
//! Each request gets its own connection and thread. Browsers keep idle connections open, and `tiny_http`, with threads
//! for only some of them, left others unanswered.
//!
//! There is no compression, caching, range support or request body. Do not expose it to the public.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::thread;
use std::time::Duration;

/// The content security policy of every page, as a `<meta>` tag: nothing from other origins, no inline code, and only
/// same-origin iframes, in which cards show runs. The page for `trunk serve` has none, because Trunk's reload script is
/// inline.
pub const CSP_META: &str = "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; \
    script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; img-src 'self' data:; connect-src 'self'; \
    font-src 'self'; manifest-src 'self'; frame-src 'self'; base-uri 'none'; form-action 'self'\">";
/// The page served for unknown paths.
pub const NOT_FOUND_PAGE: &str = "404.html";
/// The maximum size of a request head, in bytes. Lab URLs can be up to 16,384 characters long.
const HEAD_MAX: u64 = 100_000;
/// Generous, because browsers open connections speculatively.
const READ_TIMEOUT: Duration = Duration::from_secs(60);

/// Binds a port on localhost. Port 0 picks a free one.
///
/// # Errors
/// Fails if the port is in use or not permitted. The message shows how to rerun `command` with another port.
pub fn listen(port: u16, command: &str) -> Result<(TcpListener, SocketAddr), String> {
    let listening = TcpListener::bind(("127.0.0.1", port)).and_then(|it| it.local_addr().map(|address| (it, address)));
    listening.map_err(|error| {
        let other = if port == u16::MAX { port - 1 } else { port + 1 };
        format!(
            "Cannot listen on port {port} ({error}). If Faultline is already running, open http://127.0.0.1:{port}/. \
             Otherwise choose another port: {command} --port {other}"
        )
    })
}

/// A GET or HEAD request that awaits its response.
pub struct Request {
    /// The request target, starting with a slash.
    url: String,
    is_head: bool,
    stream: TcpStream,
}

impl Request {
    /// Returns the path and query, such as `/labs/cap/?side=ap`.
    pub fn url(&self) -> &str {
        &self.url
    }

    /// Reads the request head. Returns `None` if it is incomplete or the method is not GET or HEAD.
    fn read(stream: TcpStream) -> Option<Request> {
        stream.set_read_timeout(Some(READ_TIMEOUT)).ok()?;
        let mut lines = BufReader::new((&stream).take(HEAD_MAX)).lines();
        let first = lines.next()?.ok()?;
        // Read the whole head, or the browser treats the response as a connection error.
        lines.map_while(Result::ok).find(String::is_empty)?;
        let mut words = first.split(' ');
        let is_head = match words.next()? {
            "GET" => false,
            "HEAD" => true,
            _ => return None,
        };
        Some(Request { url: words.next()?.to_owned(), is_head, stream })
    }

    fn respond(mut self, status: &str, headers: &str, bytes: &[u8]) {
        let head = format!(
            "HTTP/1.1 {status}\r\nContent-Length: {}\r\nCache-Control: no-store\r\nConnection: close\r\n{headers}\r\n",
            bytes.len()
        );
        let body = if self.is_head { &[] } else { bytes };
        // The client may have disconnected.
        let _ = self.stream.write_all(head.as_bytes()).and_then(|()| self.stream.write_all(body));
    }
}

/// Accepts connections for ever, and calls `handler` for each request on its own thread.
pub fn serve(server: &TcpListener, handler: impl Fn(Request) + Clone + Send + 'static) {
    for stream in server.incoming().flatten() {
        let handler = handler.clone();
        thread::spawn(move || Request::read(stream).map(handler));
    }
}

/// Responds with the file for the request's URL. `read` returns the contents of a path from the site root, such as
/// `labs/cap/index.html`.
pub fn serve_file(request: Request, read: &dyn Fn(&str) -> Option<Vec<u8>>) {
    match resolve(request.url(), read) {
        Resolved::File(path, bytes) => send(request, 200, mime_type(&path), &bytes),
        Resolved::Redirect(url) => request.respond("301 Moved Permanently", &format!("Location: {url}\r\n"), &[]),
        Resolved::NotFound => send(request, 404, mime_type(NOT_FOUND_PAGE), &read(NOT_FOUND_PAGE).unwrap_or_default()),
    }
}

/// Sends a response with this content type. The status is 200 or 404.
pub fn send(request: Request, status: u16, content_type: &str, bytes: &[u8]) {
    let status = if status == 200 { "200 OK" } else { "404 Not Found" };
    // A sandboxed iframe has an opaque origin, so its own scripts are cross-origin requests.
    request.respond(status, &format!("Content-Type: {content_type}\r\nAccess-Control-Allow-Origin: *\r\n"), bytes);
}

/// The result of resolving a URL.
#[derive(Debug, PartialEq)]
enum Resolved {
    File(String, Vec<u8>),
    Redirect(String),
    NotFound,
}

fn resolve(url: &str, read: &dyn Fn(&str) -> Option<Vec<u8>>) -> Resolved {
    let (url_path, query) = url.find('?').map_or((url, ""), |at| url.split_at(at));
    let path = url_path.trim_start_matches('/');
    if path.split(['/', '\\']).any(|part| part == "..") {
        return Resolved::NotFound;
    }

    let is_folder = path.is_empty() || path.ends_with('/');
    if !is_folder && let Some(bytes) = read(path) {
        return Resolved::File(path.to_owned(), bytes);
    }

    let page = format!("{path}{}index.html", if is_folder { "" } else { "/" });
    match read(&page) {
        Some(bytes) if is_folder => Resolved::File(page, bytes),
        // Without the trailing slash, the page's relative URLs would resolve one folder too high.
        Some(_) => Resolved::Redirect(format!("/{path}/{query}")),
        None => Resolved::NotFound,
    }
}

fn mime_type(path: &str) -> &'static str {
    match path.rsplit('.').next() {
        Some("html") => "text/html; charset=utf-8",
        Some("js" | "mjs") => "text/javascript; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("wasm") => "application/wasm",
        Some("svg") => "image/svg+xml",
        Some("png") => "image/png",
        Some("ico") => "image/x-icon",
        Some("json" | "webmanifest") => "application/json",
        Some("woff2") => "font/woff2",
        Some("txt") => "text/plain; charset=utf-8",
        Some("zip") => "application/zip",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn urls_resolve_to_files_redirects_or_not_found() {
        let files = ["index.html", "cards/index.html", "a.css", "../Cargo.toml"];
        let read = |path: &str| files.contains(&path).then(|| path.as_bytes().to_vec());
        let check = |url: &str, expect: Resolved| assert_eq!(resolve(url, &read), expect, "{url}");
        let file = |path: &str| Resolved::File(path.to_owned(), path.as_bytes().to_vec());
        check("/", file("index.html"));
        check("/?x=1", file("index.html"));
        check("/a.css", file("a.css"));
        check("/cards/", file("cards/index.html"));
        check("/cards?x=/1", Resolved::Redirect("/cards/?x=/1".to_owned()));
        // A redirect that starts with two slashes would name another host.
        check("//cards", Resolved::Redirect("/cards/".to_owned()));
        check("/nothing/", Resolved::NotFound);
        check("/../Cargo.toml", Resolved::NotFound);
    }

    #[test]
    fn idle_connections_do_not_block_other_requests() {
        let (server, address) = listen(0, "serve").expect("a free port");
        let read = |path: &str| Some(path.as_bytes().to_vec());
        thread::spawn(move || serve(&server, move |request| serve_file(request, &read)));
        let open = || TcpStream::connect(address).expect("it listens");
        let _idle: Vec<TcpStream> = (0..20).map(|_| open()).collect();
        let mut active: Vec<TcpStream> = (0..20).map(|_| open()).collect();
        for stream in &mut active {
            stream.write_all(b"GET /a.css?x HTTP/1.1\r\nHost: x\r\n\r\n").expect("it reads");
        }
        for mut stream in active {
            let mut text = String::new();
            stream.read_to_string(&mut text).expect("it answers");
            assert!(text.starts_with("HTTP/1.1 200 OK\r\nContent-Length: 5\r\n"), "{text}");
            assert!(text.contains("Content-Type: text/css") && text.ends_with("\r\n\r\na.css"), "{text}");
        }
    }

    #[test]
    fn a_busy_port_error_suggests_another_port() {
        let (_first, address) = listen(0, "serve").expect("a free port");
        let error = listen(address.port(), "serve").expect_err("the port is taken");
        assert!(error.contains("another port: serve --port "), "{error}");
    }
}

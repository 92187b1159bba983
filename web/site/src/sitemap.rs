//! `sitemap.xml` and `robots.txt`, which tell search engines about the published site.

use std::{fs, path::Path};

use anyhow::{Context as _, Result};
use slotscope_tutorial::Lang;

/// Writes both files into `dist`. `paths` are the pages to index, without their language.
///
/// # Errors
/// If a file cannot be written.
pub fn write(dist: &Path, public_url: &str, paths: &[String]) -> Result<()> {
    let root = public_url.trim_end_matches('/');
    let robots = format!("User-agent: *\nAllow: /\n\nSitemap: {root}/sitemap.xml\n");
    fs::write(dist.join("robots.txt"), robots).context("cannot write robots.txt")?;
    fs::write(dist.join("sitemap.xml"), sitemap(root, paths)).context("cannot write sitemap.xml")
}

/// Each translation of a page is an entry, and lists all translations including itself.
fn sitemap(root: &str, paths: &[String]) -> String {
    let mut lines = vec![
        r#"<?xml version="1.0" encoding="UTF-8"?>"#.to_owned(),
        r#"<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9" xmlns:xhtml="http://www.w3.org/1999/xhtml">"#.to_owned(),
    ];
    let mut alternates = Vec::from(Lang::ALL.map(|lang| (lang.hreflang(), lang)));
    alternates.push(("x-default", Lang::FIRST));
    for path in paths {
        let url = |lang: Lang| escape(&format!("{root}/{}/{path}", lang.id()));
        for lang in Lang::ALL {
            lines.push(format!("<url><loc>{}</loc>", url(lang)));
            lines.extend(alternates.iter().map(|&(tag, other)| {
                format!(r#"  <xhtml:link rel="alternate" hreflang="{tag}" href="{}"/>"#, url(other))
            }));
            lines.push("</url>".to_owned());
        }
    }
    lines.join("\n") + "\n</urlset>\n"
}

fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('"', "&quot;")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_translation_is_listed_with_all_its_alternates() {
        let xml = sitemap("https://example.org/r&d", &[String::new(), "answers/wait/".into()]);
        assert_eq!(xml.matches("<loc>").count(), 2 * Lang::ALL.len());
        assert!(xml.contains("<loc>https://example.org/r&amp;d/zh/</loc>"), "{xml}");
        for (tag, id) in [("en", "en"), ("zh-Hans", "zh"), ("x-default", "en")] {
            let link = format!(r#""{tag}" href="https://example.org/r&amp;d/{id}/answers/wait/""#);
            assert_eq!(xml.matches(&link).count(), Lang::ALL.len(), "{xml}");
        }
    }
}

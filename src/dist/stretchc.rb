class Stretchc < Formula
  desc "Configuration management and disaster recovery for NATS JetStream clusters"
  homepage "https://github.com/stretchc/stretchc"
  url "https://github.com/stretchc/stretchc/releases/download/v@VERSION@/stretchc-@VERSION@.tar.gz"
  sha256 "@SHA256@"
  license "Apache-2.0"

  depends_on "openjdk"

  def install
    libexec.install Dir["*"]
    (bin/"stretchc").write_env_script libexec/"stretchc", Language::Java.overridable_java_home_env
  end

  test do
    assert_match version.to_s, shell_output("#{bin}/stretchc --version")
  end
end
